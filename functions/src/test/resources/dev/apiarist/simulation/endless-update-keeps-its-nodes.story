# No node is drained while one of its services is being updated. So none is chosen for that either,
# however long the update takes: each attempt would restart the tasks of other services in vain.
cluster seed=1 managers=1
group name=web min=1
service name=slow replicas=3 cpu=100 memory=128 delay=5000
service name=app replicas=3 cpu=100 memory=128
service name=filler replicas=3 cpu=1500 memory=128
release at=0 service=slow
scale at=10 service=filler to=0
expect noJournal="the time ran out"
expect at=12000 nodes=2 group=web
