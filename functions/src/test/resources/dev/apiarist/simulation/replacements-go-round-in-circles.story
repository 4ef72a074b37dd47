# One node of the smaller size turns out to be too few. Spare nodes must not make the replacement succeed at a higher price.
cluster seed=2506515 managers=1 consolidateAfter=60 measured
group name=g0 min=1 sizes headroom=1 boot=150
service name=s0 replicas=6 cpu=500 memory=2500 startFirst start=100 completes=900 useCpu=50 useMemory=20
service name=s1 replicas=6 cpu=500 memory=512 useCpu=200 useMemory=100
service name=s2 replicas=3 cpu=1000 memory=1024 startFirst start=100 stop=10 useCpu=400 useMemory=20
scale at=2174 service=s2 to=0
deploy at=2848 service=s0 to=4
scale at=3735 service=s0 to=5
managers at=5496 to=3 when=paused after=17
scale at=5856 service=s1 to=2 when=launching after=23
scale at=6065 service=s2 to=2
service name=used2 replicas=4 useCpu=100 useMemory=900
use at=1639 service=used2 cpu=900 memory=100
service name=used1 replicas=4 useCpu=700 useMemory=900
use at=2404 service=used1 cpu=900 memory=1200
reports at=266 node=10 for=400 are=missing
reports at=1525 node=6 for=100 are=stale
