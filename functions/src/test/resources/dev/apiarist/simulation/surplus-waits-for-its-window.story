# The surplus of g1 waits for its window. No node is sold whose room its tasks need soon after.
cluster seed=2558367 managers=1
group name=g0 min=1
group name=g1 min=1 sizes headroom=2 closedAt=281 closedFor=1200
group name=data max=7 headroom=2
service name=s2 replicas=9 cpu=1500 start=15
service name=s3 cpu=500
service name=agent global cpu=100
bounds at=0 group=g1 max=3 when=drained
bounds at=0 group=g1 min=3 max=4
bounds at=0 group=data min=3
