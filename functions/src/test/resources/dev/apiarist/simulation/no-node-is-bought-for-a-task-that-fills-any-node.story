# Beside a task that comes and goes, the large one gets less CPU, and seems to fit on a new node.
cluster seed=1 managers=1 consolidateAfter=60 measured relieve
group name=web min=2
service name=large useCpu=50 useMemory=100
service name=worker replicas=4 cpu=500 memory=128 start=100 completes=40 useCpu=300 useMemory=100
use at=0 service=large cpu=3000
expect launches=0
