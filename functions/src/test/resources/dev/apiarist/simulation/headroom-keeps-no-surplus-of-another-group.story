# A group at its maximum lacks headroom. That does not undo a decrease of another group.
cluster seed=1
group name=web min=2 max=2 headroom=3
group name=batch min=0 max=4 advise
service name=app replicas=2 cpu=1500 memory=2500 group=web
desired at=0 group=batch by=2
desired at=900 group=batch by=-2
expect group=batch nodes=0
