# Seed 71, not-running/has-room: two stuck tasks stay pending until the surge that replaces them times out. All replicas run.
cluster seed=71 consolidateAfter=180 ingress=g0 hookAfterAbandon measured lostWakes=0
group name=g0 min=1 max=5 sizes spot boot=20
service name=s0 replicas=3 cpu=500 memory=512 group=g0 reschedule startFirst rollback
service name=s1 replicas=3 cpu=500 memory=512 start=100 stop=40
service name=s2 replicas=3 cpu=1000 memory=2500 group=g0 start=45 stop=40
service name=s3 replicas=2 group=g0 start=15
scale at=143 service=s3 to=2
hang at=197 node=0
scale at=210 service=s3 to=2
scale at=234 service=s2 to=4
scale at=273 service=s3 to=8
hang at=286 node=10
hang at=308 node=3
hang at=326 node=3
scale at=383 service=s3 to=1
upgrade at=543 atOnce=2
hang at=570 node=5
service name=auto scaleBy=schedule load=5 min=0 max=4 cpu=1000 memory=128 start=45 from=768 until=1927
load at=236 service=auto to=7
load at=619 service=auto to=1
request-service at=619 service=auto by=-3
no-data at=356 service=auto for=100
load at=494 service=auto to=0
load at=430 service=auto to=6
bad-release at=975 service=auto for=300
request-service at=1253 service=auto by=1
load at=1736 service=auto to=8
deploy at=1949 service=auto to=1
request-nodes by=-1 group=g0 at=206
service name=app cpu=250 memory=512 replicas=2
bad-release at=147 service=app
service name=busy scaleBy=cpu replicas=2 min=2 max=12 load=2 noise=0 cpu=250 start=30
load at=1770 service=busy to=20
