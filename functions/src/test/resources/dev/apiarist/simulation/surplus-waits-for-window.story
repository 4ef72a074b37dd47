# A node with tasks that is beyond the desired capacity leaves in the window. A request does not wait.
cluster seed=1 managers=1
group name=web min=3 advise closedAt=0 closedFor=3600
service name=app replicas=6
bounds at=100 group=web min=1 max=4
request-nodes at=120 group=web by=-1
desired at=900 group=web by=-1
expect at=3500 group=web nodes=2 once="more instances than desired, and waits for the window"
expect group=web nodes=1
