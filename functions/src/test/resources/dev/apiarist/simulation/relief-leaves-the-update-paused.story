# A task fails while Swarm watches it, so Swarm pauses the update. The journal says how to go on.
cluster measured relieve managers=1
group name=web min=1
service name=a monitor=60 useCpu=100
service name=db local useCpu=100
only-here at=0 service=a exits=15
use at=0 service=a cpu=700
use at=0 service=db cpu=1150
expect restarts=1 once="then run docker service update --force a"
