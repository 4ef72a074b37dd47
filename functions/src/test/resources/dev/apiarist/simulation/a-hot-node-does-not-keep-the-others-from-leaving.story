# Swarm would put each moved task of web on the hot node, which has none. So that node is paused meanwhile.
cluster seed=1 measured
group name=g0 min=1 max=6
service name=hog cpu=1950 memory=128 useCpu=1950 useMemory=100
service name=big replicas=4 cpu=1500 memory=128 useCpu=50 useMemory=100
service name=web replicas=0 cpu=100 memory=128 useCpu=50 useMemory=100
scale at=0 service=web to=4
release at=60 service=hog cpu=1000
remove-service at=120 service=big
kill at=130 write=2 when=paused
expect group=g0 nodes=3 launches=0
expect service=web running=4
