# The node stays hot, because a restart would move a task away from its files.
cluster managers=1 measured relieve
group name=web min=1
service name=a local evacuate
service name=b local evacuate
use at=0 service=a cpu=1000
use at=0 service=b cpu=850
expect restarts=0 hot=1
