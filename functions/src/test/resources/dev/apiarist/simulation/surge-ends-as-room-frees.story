# Pending tasks of a surge get room in the second in which it would end. Swarm would then stop running tasks instead.
cluster seed=2041307 managers=1 consolidateAfter=60 slowCalls=1 balanceZones
group name=g0 min=2 sizes headroom=2
group name=g1 min=3 sizes spot
service name=s0 replicas=3 cpu=500 memory=1024 group=g1 reschedule start=15
service name=s1 replicas=4 cpu=100 memory=1024 group=g1 port=80
service name=s2 replicas=6 cpu=500 memory=1024 group=g1 start=100
service name=s3 replicas=3 cpu=500 memory=1024 reschedule start=45
bounds at=18 group=g0 min=0 max=6
rebalance at=121 node=5
spot at=141 node=0
rebalance at=150 node=9 when=launching after=20
spot at=199 node=9
rebalance at=294 node=9
rebalance at=307 node=7
bounds at=395 group=g0 min=2 max=4
zone-loss at=411 zone=2 for=1200
bounds at=424 group=g0 min=0 max=7
scale at=426 service=s2 to=12
availability at=532 node=5
scale at=585 service=s2 to=2 when=leaving after=21
service name=u1 local
scale at=20 service=u1 to=0
