# A service follows its CPU, gets its replicas back after a deployment at the peak, and keeps them while nodes are silent.
cluster seed=1
group name=web min=1
service name=app scaleBy=cpu min=2 max=12 load=2 replicas=2 cpu=500 memory=128 start=15
load at=0 service=app to=10
expect at=900 service=app running=10
deploy at=1000 service=app to=1
release at=1000 service=app
expect at=1120 service=app running=10
no-data at=1400 service=app for=1500
load at=1600 service=app to=2
expect at=3500 service=app running=10
expect service=app running=2
