# Tasks of db are stuck. The worker keeps restarting in another group, so it cannot take their room.
cluster seed=1 managers=1 consolidateAfter=60
group name=jobs min=1 max=1
group name=data zonal min=4 max=4
service name=worker group=jobs cpu=100 memory=128 completes=40
service name=filler group=data replicas=4 cpu=1900 perNode=1
service name=db block group=data cpu=500 memory=128 replicas=0
scale at=10 service=db to=1
scale at=30 service=db to=2
remove-service at=60 service=filler
bounds at=100 group=data min=1 max=4
expect group=data nodes=1
