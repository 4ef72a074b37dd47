# Seed 910119: a registry outage gets a node paused that must stay after a failed move.
cluster seed=910119 managers=1 consolidateAfter=180 ingress=g0 staleReads=20 hookAfterAbandon
group name=g0 min=2 sizes advise priority=10
service name=s0 replicas=3 cpu=100 memory=2500 group=g0 startFirst start=100 stop=40
service name=s1 cpu=250 memory=512 group=g0 start=45
service name=s2 cpu=250 memory=2500
service name=s3 replicas=6 cpu=1000 memory=1024 startFirst start=100 stop=10
service name=s4 replicas=2 cpu=250 memory=2500 group=g0 stop=40
service name=s5 replicas=3 cpu=1000 memory=128 group=g0 reschedule start=15 stop=10
service name=agent global cpu=100 memory=128
scale at=413 service=s3 to=12
scale at=57 service=s5 to=2 when=launching after=23
bad-boot at=1808 group=g0 for=400
shortage at=2744 group=g0 for=400
shortage at=57 group=g0 for=400 when=paused after=25
shortage at=413 group=g0 for=1500 when=launching after=25
bad-boot at=5081 group=g0 for=1500
scale at=5569 service=s2 to=1
scale at=57 service=s3 to=4 when=leaving after=15
shortage at=5797 group=g0 for=100
shortage at=57 group=g0 for=400 when=surge after=10
upgrade at=57
service name=app cpu=1000 memory=512 protect
service name=daily group=g0 scaleBy=queue min=0 memory=200 cpu=100 memoryTarget=70 useMemory=120 max=10 load=4 replicas=1 start=3
load service=daily to=0 at=73
load service=daily to=6 at=1573
service name=shop replicas=4 cpu=900 memory=256
group name=fallback max=10
no-registry at=593 for=600
scale at=791 service=shop to=8
