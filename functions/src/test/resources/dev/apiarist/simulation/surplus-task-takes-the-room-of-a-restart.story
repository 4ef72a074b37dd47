# The drain restarts a task that a surge has replaced already. It takes the room of another service's task, which needs the node back.
cluster seed=2679019 consolidateAfter=180 slowCalls=10 staleReads=20 balanceZones
group name=g0 min=3 spot boot=280
group name=g1 min=3 spot boot=20
service name=s0 replicas=6 cpu=1000 memory=2500 reschedule stop=10
service name=s1 replicas=9 cpu=250 memory=2500 start=100
service name=s2 replicas=4 cpu=1000 memory=1024 startFirst rollback stop=40
service name=s3 replicas=9 cpu=500 memory=1024 port=80 reschedule stop=10
service name=s4 replicas=3 cpu=1500 memory=512 startFirst start=15 completes=40
service name=agent global
crash-task at=107 service=s3
scale at=145 service=s1 to=5
service name=auto scaleBy=queue load=3 min=2 max=4 cpu=1000 memory=128 group=g0 start=15
request-service at=35 service=auto by=3
load at=393 service=auto to=2
no-data at=1211 service=auto for=100
load at=1557 service=auto to=0 when=launching after=11
