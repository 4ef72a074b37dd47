# A deployment raises the minimum, and AWS does not show it yet when a plan checks the ceiling.
cluster seed=2556264 staleReads=100
group name=g0 type=2x8 sizes ceiling=120
group name=g1 min=3
service name=s0 replicas=9 cpu=1000 memory=512 reschedule
service name=s1 cpu=100 group=g0
service name=s3 replicas=4 cpu=1500
partition at=110 node=5 for=200
hang at=203 node=9
bounds at=216 group=g0 min=2
