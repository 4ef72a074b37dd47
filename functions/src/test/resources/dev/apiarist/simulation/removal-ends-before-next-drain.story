# Two leaving nodes run one service. One is not drained while the other is being terminated.
cluster seed=2003941 consolidateAfter=60 lostEvents=100 balanceZones
group name=g0 min=1 type=2x8 spot headroom=2 boot=20
group name=data zonal min=2 type=2x8 sizes boot=150
service name=s0 replicas=3 cpu=250 memory=512 rollback stop=40
service name=s1 replicas=9 cpu=1500 memory=1024 reschedule startFirst start=15 stop=10
service name=s2 cpu=250 memory=2500 reschedule start=100 stop=40
service name=s3 replicas=6 cpu=250 memory=128 rollback start=45
service name=s4 replicas=2 cpu=100 memory=2500 start=15 stop=40
service name=s5 block cpu=500 memory=512 stop=10
service name=agent global
scale at=23 service=s2 to=4 when=surge after=13
scale at=38 service=s3 to=1 when=surge after=18
throttle at=76 share=30 for=700 when=leaving after=27
terminate-manager at=130 node=8
scale at=162 service=s5 to=4
scale at=320 service=s4 to=4 when=paused after=13
scale at=349 service=s2 to=12
terminate-manager at=371 node=5
scale at=399 service=s1 to=5
request-nodes at=419 group=data by=1 when=leaving after=4
scale at=420 service=s5 to=5
scale at=438 service=s4 to=4
scale at=570 service=s4 to=1
scale at=599 service=s2 to=2
