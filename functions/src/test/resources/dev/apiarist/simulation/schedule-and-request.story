# A request cannot take away the replicas of a schedule, so the controller has nothing to undo.
cluster seed=1
group name=web min=1
service name=app scaleBy=schedule min=0 max=8 load=4 from=0 until=900 cpu=250 memory=128
request-service at=200 service=app by=3
request-service at=400 service=app by=-6
expect at=430 service=app running=4 journal="from 7 to 4 replicas"
expect at=1500 service=app running=4
expect service=app running=0
