# A hot node gets another, loses one service, and both become one again when the load has ended.
cluster measured relieve
group name=web min=1
service name=shop replicas=2 startFirst useCpu=100 useMemory=200
service name=report useCpu=100 useMemory=200
use at=0 service=shop cpu=450
use at=0 service=report cpu=950
expect at=1200 group=web nodes=2 hot=0 restarts=2
use at=3000 service=shop cpu=100
use at=3000 service=report cpu=100
expect at=11000 group=web nodes=1 launches=1 restarts=2
expect service=shop fewest=2
