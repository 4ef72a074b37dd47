# Both nodes leave at once, but the second is drained only when the first one's replica runs again.
cluster managers=1
group name=data min=2 zonal
service name=db block replicas=2 perNode=1 start=30
upgrade at=0 atOnce=2
expect service=db fewest=1 upgrade=done outdated=0
