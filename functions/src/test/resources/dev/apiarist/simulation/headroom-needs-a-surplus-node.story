# Somebody lowers the desired capacity, but the headroom needs the surplus node. The group gets
# its capacity back while that node is still there, so no instance is launched in its place.
cluster seed=1
group name=web min=1 headroom=3
service name=app replicas=2 cpu=1500 memory=2500
desired at=0 group=web by=-1
expect launches=0 terminations=0
