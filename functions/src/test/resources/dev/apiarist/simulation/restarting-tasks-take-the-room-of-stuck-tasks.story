# Two tasks of s4 are stuck, and s3 keeps restarting on their room. So the node that was bought for them stays.
cluster seed=4 managers=1 consolidateAfter=60
foreign workers=4 managers=0
group name=g0 min=3 spot boot=150
group name=g1 min=1 max=6 spot headroom=1 boot=150
group name=data zonal max=7 type=4x8
service name=s0 replicas=9 cpu=250 memory=512 group=data start=15
service name=s1 replicas=4 cpu=250 memory=128 group=g0
service name=s2 replicas=2 group=g1 port=443 reschedule startFirst
service name=s3 replicas=3 cpu=1000 memory=512 startFirst start=100 completes=40
service name=s4 block cpu=500 memory=512 replicas=3
takeover at=756
scale at=37 service=s4 to=4
scale at=483 service=s4 to=12
scale at=502 service=s4 to=12
scale at=1323 service=s0 to=4
service name=u1 bind
