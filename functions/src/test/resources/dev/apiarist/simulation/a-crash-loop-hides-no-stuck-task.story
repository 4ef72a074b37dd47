# A task of app is stuck. Tasks keep ending on the only node, but it has room with and without them.
cluster seed=1 managers=1
group name=web min=1 max=1 type=4x8
service name=filler cpu=3500 memory=128
service name=loop replicas=6 cpu=50 memory=16 start=1 crashes=2
service name=app replicas=0 cpu=1000 memory=128
scale at=10 service=app to=1
scale at=30 service=app to=2
remove-service at=60 service=filler
expect at=300 service=app running=2
