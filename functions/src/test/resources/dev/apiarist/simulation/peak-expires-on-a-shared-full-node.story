# Each replica has filled a node alone, and now they share one. When that peak is forgotten, relief
# tries another node. The empty one stays until then.
cluster seed=1 managers=1 measured relieve
group name=web min=1
service name=hog replicas=2 useCpu=50 useMemory=100 cpu=10 memory=64
service name=filler replicas=2 cpu=1500 memory=128 useCpu=10 useMemory=20
use at=0 service=hog cpu=3000
scale at=0 service=filler to=0
terminate at=1800 node=2
expect at=9000 launches=1 restarts=4
expect nodes=2 group=web
