# The headroom gets the room that the tasks leave, so it cannot keep a large task from a new node.
cluster seed=1 managers=1
group name=g0 headroom=6
service name=big replicas=0 cpu=1600 memory=2500
scale at=0 service=big to=3
expect launches=3
expect group=g0 nodes=5
