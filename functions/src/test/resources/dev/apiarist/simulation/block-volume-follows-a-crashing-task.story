# Swarm restarts a crashing task on one node after the other. Its volume follows, and no task loses it.
cluster seed=1
group name=data zonal min=3
service name=db block cpu=500 memory=512 crashes=40
