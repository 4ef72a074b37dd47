# Somebody raises a group, and later lowers it too far. It keeps only the nodes that its headroom needs.
cluster seed=1
group name=web min=1 max=8 headroom=3 advise
service name=app replicas=2 cpu=1500 memory=2500
desired at=0 group=web by=3
desired at=900 group=web by=-4
expect group=web nodes=3 launches=3 terminations=3
