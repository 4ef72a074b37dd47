# The tasks of s0 end with status 0 all day. That does not keep the pending task of another surge.
cluster seed=2595931 consolidateAfter=180 hookAfterAbandon closedAt=596 closedFor=2400
foreign workers=2 managers=0
group name=g0 min=1 sizes closedAt=1227 closedFor=4200
service name=s0 replicas=6 cpu=250 memory=2500 group=g0 startFirst rollback start=15 stop=10 completes=40
service name=s1 replicas=3 cpu=250 memory=128 start=45
service name=s2 replicas=4 cpu=1500 memory=1024 reschedule stop=10
service name=s3 replicas=2 cpu=100 memory=1024 perNode=2 reschedule
service name=s4 replicas=2 cpu=500 memory=128 reschedule
takeover at=887
lose-table at=27 for=700
lose-table at=43 for=30 when=launching after=13
lose-table at=194 for=700 when=leaving after=5
scale at=334 service=s3 to=4 when=launching after=29
lose-table at=877 for=200
only-here at=884 service=s1 exits=15 for=3600
scale at=1004 service=s1 to=6 when=drained after=12
lose-table at=1364 for=200
service name=u1 bind
pause at=390 for=4200
resume at=1500
pause at=1188 for=2400
