# Somebody lowers the desired capacity of a group at its maximum, but the headroom needs the surplus
# node. Taking that node back needs no room below the maximum.
cluster seed=1
group name=web min=1 max=3 headroom=3
service name=app replicas=2 cpu=1500 memory=2500
desired at=0 group=web by=-1
expect group=web nodes=3 launches=0 terminations=0
