# The additional tasks of one service leave room only on a busy node for the tasks that move in the drain.
cluster seed=2509853 managers=5 lostEvents=20 staleReads=20 measured
group name=g0 min=1 headroom=2
group name=data zonal boot=280
service name=s0 replicas=2 cpu=1000 memory=128 group=data reschedule start=100 useCpu=400 useMemory=100
service name=s1 replicas=2 rollback start=15 stop=10 useCpu=50 useMemory=100
service name=s2 cpu=250 memory=512 reschedule rollback stop=10 useCpu=50 useMemory=100
service name=s3 replicas=3 cpu=100 memory=1024 group=data start=45 useCpu=200 useMemory=100
service name=s4 replicas=3 cpu=500 memory=512 start=100 stop=40 useCpu=400 useMemory=100
service name=s5 block cpu=500 memory=512 replicas=3 useCpu=400 useMemory=400
scale at=55 service=s1 to=1
throttle at=271 share=30 for=700
zone-loss at=292 zone=2 for=1200 when=surge after=0
scale at=295 service=s4 to=1 when=paused after=11
zone-loss at=330 zone=0 for=120 when=leaving after=26
scale at=363 service=s5 to=2 when=surge after=30
scale at=372 service=s2 to=1
scale at=378 service=s2 to=3 when=surge after=17
scale at=382 service=s4 to=8
zone-loss at=398 zone=1 for=1200
zone-loss at=436 zone=2 for=1200
cannot-start at=462 service=s4 for=1800
scale at=462 service=s2 to=3
zone-loss at=478 zone=0 for=1200 when=drained after=17
service name=used2 replicas=1 useCpu=700 useMemory=900
use at=1666 service=used2 cpu=900 memory=100
service name=used1 replicas=2 useCpu=100 useMemory=900 cpu=50 memory=64
use at=1994 service=used1 cpu=20 memory=100
