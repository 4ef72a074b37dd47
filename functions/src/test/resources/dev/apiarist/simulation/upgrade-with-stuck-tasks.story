# Tasks of db are stuck, and never take the room on the old nodes. The upgrade does not wait for them.
cluster seed=1 managers=1
group name=data zonal min=2 max=2 boot=280
service name=filler replicas=2 cpu=1900 perNode=1
service name=db block cpu=500 memory=128 replicas=0
upgrade at=0
scale at=260 service=db to=12
scale at=280 service=db to=13
remove-service at=300 service=filler
# Only the node with the one running task stays.
expect upgrade=done outdated=1 journal="would stop together"
