# A pause comes while the new node boots. That node leaves again, and the old one stays until later.
cluster seed=1 managers=1 autoUpgrade closedAt=0 closedFor=60
group name=web min=1 boot=150 closedAt=0 closedFor=1800
service name=app replicas=2
new-image at=0
pause at=1900
expect at=5400 group=web nodes=1 outdated=1 launches=1 upgrade=done
expect outdated=0
