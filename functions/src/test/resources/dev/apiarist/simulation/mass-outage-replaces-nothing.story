# Half of the nodes are cut off for half an hour. Their instances are not the cause.
cluster managers=1
group name=web min=3
partition at=0 node=1 for=1800
partition at=0 node=1 for=1800
expect terminations=0
