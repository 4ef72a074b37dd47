# A surplus node stays because its tasks have lacked room twice. No move has failed, so it gets relief.
cluster seed=1 managers=1 consolidateAfter=7200 measured relieve
group name=web min=1 max=4
service name=web replicas=0 cpu=100 useCpu=50 useMemory=100
service name=db replicas=0 cpu=600 useCpu=50 useMemory=100
service name=db2 replicas=0 cpu=600 useCpu=50 useMemory=100
service name=batch replicas=0 cpu=900 useCpu=50 useMemory=100
desired at=0 group=web by=1
scale at=200 service=web to=2
scale at=220 service=db to=1
scale at=240 service=db2 to=1
desired at=300 group=web by=-1
scale at=300 service=batch to=1 when=surge after=5
scale at=1200 service=batch to=0
scale at=1200 service=batch to=1 when=surge after=5
scale at=2400 service=batch to=0
use at=2500 service=web cpu=900
use at=2500 service=db cpu=1000
use at=2500 service=db2 cpu=1000
expect hot=0 journal="in two attempts"
