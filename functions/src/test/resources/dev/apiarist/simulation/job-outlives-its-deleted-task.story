# The second scale-down makes Swarm delete the task of the first, whose container needs 25 minutes.
cluster managers=1 consolidateAfter=60 measured
group name=web min=1 max=3
service name=worker replicas=3 cpu=1500 stop=1500 grace=7200
scale at=0 service=worker to=2
scale at=10 service=worker to=1
expect at=1400 group=web nodes=3
expect at=2400 group=web nodes=1
