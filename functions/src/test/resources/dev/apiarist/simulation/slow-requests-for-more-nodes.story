# The second request shows how slowly its sender repeats. From then on, the node stays.
cluster seed=1 managers=1
group name=web min=1 max=2
request-nodes at=0 group=web by=1 times=6 every=3600
expect at=18000 launches=2 terminations=1
