# Seed 2676658, not-running/no-growth: an additional task stays pending through a long upgrade. All replicas run.
cluster seed=2676658 consolidateAfter=60 slowCalls=10 staleReads=100 hookAfterAbandon closedAt=1374 closedFor=1200 autoUpgrade
group name=g0 min=3 headroom=3 boot=20
group name=g1 min=2 max=7 advise
service name=s0 replicas=4 cpu=1000 memory=2500 group=g1 rollback start=15
service name=s1 replicas=2 port=80 startFirst start=100
service name=s2 cpu=1000 memory=128 group=g1 startFirst
service name=s3 replicas=2 cpu=500 memory=512 local reschedule startFirst rollback start=45 stop=40
service name=s4 replicas=3 reschedule start=15 stop=40
service name=agent global cpu=100 memory=512
scale at=48 service=s1 to=12 when=drained after=3
scale at=306 service=s0 to=12
scale at=453 service=s0 to=8
scale at=478 service=s0 to=12 when=leaving after=29
kill at=1207 write=2 when=drained after=25
kill at=1543 write=4 when=surge after=29
scale at=1790 service=s2 to=0 when=surge after=19
new-image at=-529
pause at=545 for=900 when=launching after=5
