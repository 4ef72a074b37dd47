# Seed 2608294, upgrade/stopped: a failed relief leaves an update paused, so the upgrade skips a node.
cluster seed=2608294 consolidateAfter=60 ingress=g0 slowCalls=10 measured relieve closedAt=2329 closedFor=4200 autoUpgrade
group name=g0 min=1 max=5 type=2x8 sizes ceiling=800
service name=s0 replicas=3 cpu=1500 memory=2500 group=g0 port=80 rollback start=15 stop=40
service name=s1 replicas=4
service name=s2 cpu=1000 memory=1024 startFirst start=15
service name=s3 replicas=9 cpu=100 memory=1024 port=443 rollback start=45 stop=10
service name=s4 replicas=9 group=g0 start=15
service name=s5 replicas=9 cpu=1000 memory=512
crash at=121 node=7
scale at=137 service=s4 to=12 when=drained after=1
remove-service at=299 service=s4
crash at=323 node=7
crash at=337 node=2 when=paused after=24
crash at=409 node=3
scale at=436 service=s4 to=8
scale at=474 service=s0 to=4
scale at=505 service=s2 to=4
lose-answer at=539 write=0 when=leaving after=6
crash at=541 node=11 when=launching after=20
service name=h0 useCpu=50 useMemory=100 group=g0 startFirst start=100
use at=408 service=h0 cpu=3000
service name=h1 useCpu=50 useMemory=100 group=g0 rollback
use at=408 service=h1 cpu=800
use at=2584 service=h1 cpu=50 memory=100
service name=h2 useCpu=50 useMemory=100 group=g0 replicas=2 start=100
use at=408 service=h2 cpu=3000
service name=h3 useCpu=50 useMemory=100 group=g0 replicas=2 start=100
use at=408 service=h3 cpu=500
new-image at=1559
