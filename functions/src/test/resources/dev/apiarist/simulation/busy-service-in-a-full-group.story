# No node can come, so the replicas do not wait.
cluster seed=1 measured relieve
group name=web min=2 max=2
service name=app replicas=2 cpu=0 memory=0 startFirst scaleBy=cpu min=2 max=30 load=2
load at=600 service=app to=12
expect at=640 service=app running=8
load at=1300 service=app to=2
