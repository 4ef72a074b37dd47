# An update during the release of stuck tasks would run additional tasks on the local volumes, and Swarm may keep those.
cluster seed=2509036 lateEvents=60 hookAfterAbandon autoUpgrade
group name=g0 type=2x8 sizes headroom=1
group name=g1 ceiling=250
group name=data zonal max=3 type=4x8 sizes spot ceiling=120
service name=s0 replicas=2 cpu=1000 memory=512 group=data local start=45
service name=s1 replicas=6 cpu=1500 memory=512
service name=s2 replicas=6 cpu=100 memory=512 start=100
service name=s3 cpu=1500 memory=1024
service name=s4 replicas=4 cpu=1000 memory=512 group=g1 perNode=2 reschedule stop=40
service name=s5 block cpu=500 memory=512
bounds at=47 group=g0 min=3 max=6
scale at=83 service=s0 to=5 when=surge after=11
request-nodes at=138 group=data by=-2
scale at=177 service=s1 to=6
kill at=186 write=8
scale at=196 service=s3 to=1
scale at=260 service=s3 to=4
scale at=684 service=s0 to=5
scale at=781 service=s4 to=2
bounds at=851 group=g1 min=3 max=8 when=leaving after=18
request-nodes at=1001 group=g1 by=2
cannot-start at=1402 service=s0 for=300
bounds at=1558 group=data min=3 max=7
request-nodes at=1592 group=data by=-2
service name=u2
only-here at=374 service=u2 for=3600
service name=u1 local node=0 pin=label
new-image at=1088
pause at=1016 for=4200
resume at=1571
