# After a drain, the restarted tasks of surges take the room of a single replica. The upgrade tries again.
cluster seed=2001101 consolidateAfter=180 slowCalls=3 lateEvents=10 hookAfterAbandon
group name=g0 max=5 spot boot=150
service name=s0 cpu=100 memory=128 group=g0 startFirst start=45 crashes=900
service name=s1 replicas=2 cpu=250 memory=128 startFirst start=100
service name=s2 cpu=1000 memory=2500 group=g0 rollback start=15 stop=40
service name=s3 replicas=3 cpu=250 memory=512 group=g0 rollback start=45 stop=40
service name=agent global cpu=100 memory=128
upgrade at=43 when=drained after=27
scale at=118 service=s1 to=5 when=drained after=2
scale at=250 service=s0 to=5
desired at=414 group=g0 by=2
scale at=489 service=s3 to=1
desired at=505 group=g0 by=-1
upgrade at=519 when=paused after=27
lose-answer at=561 write=4 when=paused after=5
