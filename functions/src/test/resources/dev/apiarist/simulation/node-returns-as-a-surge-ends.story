# A node that was cut off returns as a surge ends. Its new task must not displace running ones.
cluster seed=2552786 slowCalls=10
group name=g0 min=2 sizes spot
service name=s0 replicas=3 perNode=2 reschedule start=45
service name=s1
service name=agent global
rebalance at=309
rebalance at=352
zone-loss at=0 zone=1 for=120 when=drained after=24
service name=auto scaleBy=schedule start=100
