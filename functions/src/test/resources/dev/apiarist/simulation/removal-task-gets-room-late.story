# A node dies during a removal, so a new task gets its room late. It must get its time to start.
cluster seed=2000232 consolidateAfter=180 ingress=g0 slowCalls=10 lostEvents=100 balanceZones
group name=g0 min=3 boot=20
service name=s0 cpu=100 memory=128 reschedule startFirst stop=40
service name=s1 replicas=6 cpu=250 memory=2500 reschedule stop=10
service name=s2 replicas=4 cpu=250 memory=2500 group=g0 reschedule start=45
service name=s3 replicas=2 cpu=1000 memory=2500 rollback
scale at=22 service=s3 to=4
scale at=30 service=s2 to=12
partition at=171 node=0 for=900
upgrade at=765
partition at=852 node=9 for=900 when=paused after=16
partition at=971 node=4 for=200
partition at=1002 node=5 for=200 when=launching after=21
scale at=1097 service=s1 to=6
partition at=1327 node=11 for=40
partition at=1733 node=1 for=40
