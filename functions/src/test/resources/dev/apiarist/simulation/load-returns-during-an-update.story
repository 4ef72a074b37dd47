# The queue fills while a node leaves, but the service is not scaled before its update has ended.
cluster seed=1 managers=1 consolidateAfter=60
group name=web min=1
service name=worker scaleBy=queue load=8 min=0 max=8 cpu=600 memory=128 start=100
load at=0 service=worker to=4
load at=0 service=worker to=8 when=paused after=15
release at=0 service=worker when=paused after=20
expect launches=0 terminations=0
