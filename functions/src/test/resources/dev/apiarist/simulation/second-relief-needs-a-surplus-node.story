# The first relief fits on the other nodes, but the second one needs the surplus node. That node
# holds up neither of them, and stays until the group grows.
cluster seed=1 managers=1 consolidateAfter=7200 measured relieve
group name=web min=1 max=6
service name=a useCpu=50 useMemory=100
service name=b useCpu=50 useMemory=100
service name=c useCpu=50 useMemory=100
desired at=0 group=web by=2
use at=800 service=a cpu=1200
use at=800 service=b cpu=1200
use at=800 service=c cpu=1200
desired at=1000 group=web by=-1
expect launches=2 terminations=0 hot=0
