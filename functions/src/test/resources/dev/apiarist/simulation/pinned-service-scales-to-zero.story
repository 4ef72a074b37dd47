# A second node joins while the queue is empty. The pin brings the service back to its volume.
cluster seed=1 managers=1
group name=web min=1
service name=db cpu=100 memory=128 local scaleBy=queue min=0 max=1 load=1
service name=app cpu=100 memory=128
load at=0 service=db to=0
bounds at=300 group=web min=2 max=2
expect at=890 service=db running=0
load at=900 service=db to=1
expect at=1100 service=db running=1
end at=1100
