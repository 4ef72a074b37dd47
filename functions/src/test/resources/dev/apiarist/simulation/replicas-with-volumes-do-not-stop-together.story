# Both replicas share a node, and get no surge because of their block volumes.
cluster managers=1
group name=data min=1 zonal
service name=db block replicas=2
upgrade at=0
expect service=db fewest=2 journal="would stop together"
