# One new node has enough capacity, but Swarm would also give a task to the node that is nearly full.
cluster seed=1 measured
foreign workers=1
group name=web type=2x4 min=1 max=9
service name=heavy useCpu=1050 useMemory=100
service name=app useCpu=150 useMemory=100
scale at=0 service=app to=6
takeover at=3900
expect journal="could overload another node"
expect service=app running=6
expect foreign=0 hot=0 takeover=done noJournal="comes back"
