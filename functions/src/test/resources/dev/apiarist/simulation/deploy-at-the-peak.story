# A stack deploy resets the replicas and starts an update. They come back although the metric gives nothing.
cluster seed=1
group name=web min=2
service name=app scaleBy=metric min=1 max=12 load=2 cpu=250 memory=128 start=15
load at=0 service=app to=8
no-data at=200 service=app for=1800
deploy at=300 service=app to=1
release at=300 service=app
expect at=420 service=app running=8
load at=500 service=app to=2
expect at=2700 service=app running=8
expect service=app running=2
