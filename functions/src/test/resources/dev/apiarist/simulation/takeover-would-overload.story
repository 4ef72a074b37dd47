# The group cannot grow, and its node cannot carry both replicas. The takeover ends, and says why.
cluster seed=1 measured
foreign workers=1
group name=web type=2x4 min=1 max=1
service name=app useCpu=1000 useMemory=100
scale at=0 service=app to=2
takeover at=3900
expect service=app running=2
expect foreign=1 hot=0 takeover=stopped journal="of its CPU. Allow more or larger nodes"
