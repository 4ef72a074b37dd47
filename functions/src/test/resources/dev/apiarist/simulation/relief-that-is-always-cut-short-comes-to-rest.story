# A task that keeps crashing needs a paused node, which ends each relief before the second replica has moved.
cluster seed=2465397 managers=1 measured relieve
group name=g0 min=1
group name=g1 min=3 sizes advise headroom=1
service name=s1 replicas=8 cpu=1000 memory=1024 group=g1 startFirst stop=10 crashes=40
service name=s3 replicas=4 cpu=1000 memory=128 perNode=1
service name=h0 useCpu=50 useMemory=100 replicas=2 perNode=1 start=100
use at=118 service=h0 cpu=3000
