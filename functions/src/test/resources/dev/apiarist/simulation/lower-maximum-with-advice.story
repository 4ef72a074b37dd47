# A node that is only advised to leave must not keep a group with sizes above its maximum.
cluster seed=2002763 ingress=g0 slowCalls=10 lateEvents=60 hookAfterAbandon
group name=g0 min=1 max=4
group name=g1 min=1 type=2x8
group name=data zonal min=1 type=2x8 sizes advise
service name=s0 replicas=2 cpu=500 memory=512 reschedule start=45
service name=s1 replicas=9 cpu=1000 memory=1024 reschedule start=100 stop=10
service name=s2 replicas=6 reschedule rollback start=45
service name=s3 replicas=4 cpu=100 memory=2500 reschedule startFirst start=100 stop=40
service name=s4 replicas=3 cpu=500 memory=2500 start=45
service name=s5 block cpu=500 memory=512
request-service at=380 service=s4 by=-2 when=paused after=15
rebalance at=1106 node=10 when=drained after=29
scale at=1344 service=s5 to=5
request-service at=1941 service=s5 by=-2
scale at=2135 service=s0 to=3
rebalance at=4820 node=2
zone-loss at=5521 zone=0 for=120
scale at=6090 service=s1 to=0
bounds at=6663 group=g0 min=2 max=6
zone-loss at=6736 zone=1 for=120
bounds at=6788 group=data min=1 max=6 when=paused after=19
