# The end of s0's surge frees room for the pending task of s1, just as that surge is given up for lack of room.
cluster seed=2489285 managers=1 consolidateAfter=60 slowCalls=3 lostEvents=20 staleReads=20 balanceZones hookAfterAbandon
group name=g0 min=2 max=5 sizes headroom=2
group name=data zonal min=1 max=4 type=4x8
service name=s0 replicas=4 cpu=500 memory=512 reschedule
service name=s1 replicas=6 cpu=1500 memory=512 reschedule rollback start=15
service name=s2 replicas=9 group=g0 reschedule start=45
service name=s3 replicas=2 cpu=1500 memory=512 group=g0 perNode=2 stop=10
service name=s4 replicas=2 cpu=1000 memory=512 perNode=2
service name=s5 replicas=9 cpu=100 memory=512 rollback start=15
service name=s6 block cpu=500 memory=512 stop=40
scale at=650 service=s0 to=8
