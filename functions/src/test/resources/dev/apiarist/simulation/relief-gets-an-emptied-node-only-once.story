# No move helps the hot node. A crashing task keeps restarting on the node that comes back for its relief.
cluster seed=1 managers=1 measured relieve consolidateAfter=300
group name=web min=1 max=2
group name=one min=1 max=1
service name=hog replicas=2 group=one useCpu=50 useMemory=100 cpu=10 memory=64
service name=filler replicas=2 group=web cpu=1500 memory=128 useCpu=10 useMemory=20
service name=a replicas=3 cpu=10 memory=64 useCpu=120 useMemory=100
service name=b replicas=3 cpu=10 memory=64 useCpu=10 useMemory=20 crashes=200
use at=0 service=hog cpu=1500
scale at=3000 service=filler to=0
expect nodes=1 group=web
expect once="it comes back"
