# A service with a local volume may scale to zero, and a second node joins while its queue is empty.
# Its scaleMax allows no pin, so it keeps its replica. Otherwise it would start again on the second node, with an empty volume.
cluster seed=1
group name=web min=1
service name=db replicas=1 cpu=100 memory=128 local scaleBy=queue min=0 max=2 load=1
service name=app replicas=1 cpu=100 memory=128
load at=0 service=db to=0
bounds at=300 group=web min=2 max=2
load at=900 service=db to=1
bounds at=1500 group=web min=1 max=2
expect group=web nodes=1
