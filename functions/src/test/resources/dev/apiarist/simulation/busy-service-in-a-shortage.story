# AWS has no instances, so the replicas stop waiting.
cluster seed=1 measured relieve
group name=web min=2 max=8 boot=90
service name=app replicas=2 cpu=0 memory=0 startFirst scaleBy=cpu min=2 max=30 load=2
shortage at=500 group=web for=1200
load at=600 service=app to=12
expect at=830 service=app running=8
