# No node is drained while a global service is being updated. So none is chosen before that ends.
cluster seed=1 managers=1 consolidateAfter=60
group name=web min=1
service name=agent global cpu=100 memory=128 delay=1200
service name=app replicas=2 cpu=100 memory=128
service name=filler replicas=3 cpu=1500 memory=128
release at=0 service=agent
scale at=10 service=filler to=0
expect noJournal="the time ran out"
expect at=5000 group=web nodes=1
