# A surge ends, and the backlog of its service takes the room. A single replica must not be drained for that room.
cluster seed=2533287 slowCalls=3 lostEvents=20 lateEvents=10 staleReads=20
group name=g0 min=3 max=7 spot
service name=s0 replicas=4 cpu=1000
service name=s1 replicas=2 cpu=1500
service name=s2 replicas=3 cpu=1500
service name=agent global cpu=100
scale at=0 service=s1 to=1 when=leaving after=29
scale at=0 service=s1 to=8
cannot-start at=0 service=s0 for=300 when=surge after=14
scale at=0 service=s0 to=6 when=launching after=24
upgrade at=250
rebalance at=388 node=11
service name=u3
service name=u2
service name=u1
