# An automatic upgrade waits for each group's window.
cluster seed=1 managers=1 autoUpgrade closedAt=0 closedFor=1800
group name=web min=2 closedAt=0 closedFor=3600
service name=app replicas=2
new-image at=0
expect at=1790 outdated=3 upgrade=none journal="its upgrade waits for the window"
expect at=3590 outdated=2 launches=0 upgrade=done
expect outdated=0 service=app fewest=2
