# A database waits for its node, and is written meanwhile. Swarm then never tries its task again.
cluster seed=1 managers=1
group name=data min=1 max=1
group name=web min=1 max=1
service name=db local group=data
service name=web group=web
partition at=300 node=0 for=200
scale at=400 service=db to=1
release at=420 service=web
expect at=480 service=db running=0
expect at=700 service=db running=1 journal="its stuck tasks are released"
