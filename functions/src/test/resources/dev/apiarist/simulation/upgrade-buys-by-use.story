# Both nodes use 87 %, so the upgrade adds two. No later removal may put two tasks on a node, also not after its surge.
cluster measured
group name=web min=2
service name=a replicas=2 useCpu=850 useMemory=300
service name=b replicas=2 useCpu=850 useMemory=300
upgrade at=2700
expect outdated=0
expect at=6000 group=web nodes=4
