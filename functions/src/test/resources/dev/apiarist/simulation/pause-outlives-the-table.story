# During a pause the group grows and its empty node leaves, but no task moves, even without the table.
cluster seed=1 managers=1 consolidateAfter=60
group name=web
service name=a cpu=1500 memory=64
service name=b cpu=1500 memory=64
service name=c replicas=0 cpu=2000 memory=64
pause at=0
scale at=60 service=c to=1
expect at=400 group=web nodes=3
release at=450 service=a cpu=100
release at=450 service=b cpu=100
scale at=450 service=c to=0
lose-table at=600 for=30
expect at=3500 group=web nodes=2
expect group=web nodes=1
