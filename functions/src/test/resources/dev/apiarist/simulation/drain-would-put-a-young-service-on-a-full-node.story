# The additional task would go to the idle node, but the one that the drain starts to the node just below maxUse.
# That keeps the node, although its service has not been measured for an hour.
cluster seed=1 managers=1 consolidateAfter=180 measured
group name=web min=3
service name=app replicas=3 cpu=100 memory=128 useCpu=50 useMemory=100
service name=hog cpu=100 memory=128 useCpu=1480 useMemory=100
bounds at=0 group=web min=2 max=10
expect terminations=0
