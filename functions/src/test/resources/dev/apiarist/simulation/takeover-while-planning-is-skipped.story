# After two kills no plan runs for ten minutes. A removal that lacks room must outlast that.
cluster seed=2000469 consolidateAfter=180 lostEvents=20 lateEvents=60 staleReads=100 hookAfterAbandon
foreign workers=4 managers=2
group name=g0 min=1 boot=20
service name=s0 replicas=9 cpu=1500 memory=1024 start=100
service name=s1 replicas=4 cpu=1000 memory=512 start=15 stop=40
service name=s2 replicas=4 cpu=1000 memory=2500 startFirst
service name=s3 replicas=4 cpu=250 memory=128 group=g0 stop=10
service name=agent global
takeover at=1058
kill at=339 write=4
scale at=653 service=s3 to=2
availability at=951 node=6
terminate at=1078 node=1
scale at=1312 service=s0 to=2
kill at=1494 write=1 when=drained after=17
kill at=1589 write=7 when=leaving after=28
service name=u1 replicas=6
