# Two single replicas have moved, and overload their new node. The empty node stays for their next move.
cluster measured relieve managers=1 consolidateAfter=200
group name=web min=1
service name=db local useCpu=100 cpu=100
service name=a useCpu=200 cpu=100
service name=b useCpu=200 cpu=100
service name=big replicas=0 cpu=1950 memory=128
use at=0 service=db cpu=1450
scale at=1200 service=big to=1
use at=1500 service=a cpu=1000
use at=1500 service=b cpu=1000
scale at=2000 service=big to=0
expect launches=2 terminations=0 hot=0
