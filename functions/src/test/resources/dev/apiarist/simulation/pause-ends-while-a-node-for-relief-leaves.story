# A node that was bought for a relief is unneeded during a pause. The pause ends while it leaves.
cluster seed=1 managers=1 ingress=web measured relieve
group name=web min=1 boot=280
service name=shop useCpu=100 useMemory=200 cpu=100 memory=128
service name=report useCpu=100 useMemory=200 cpu=100 memory=128
use at=0 service=shop cpu=1000
use at=0 service=report cpu=1000
pause at=370 for=7200
resume at=1300
expect launches=1 terminations=0 hot=0
