# Seed 2631258, bought-back: a node becomes hot just as another is chosen to leave. Its relief needs that node, but plans predict no purchases.
cluster seed=2631258 managers=5 consolidateAfter=60 slowCalls=3 lateEvents=60 hookAfterAbandon measured relieve
group name=g0
group name=g1 min=1 sizes spot headroom=1 boot=20
service name=s0 replicas=6 cpu=100 memory=2500 start=100 useCpu=50 useMemory=400
service name=s1 replicas=2 cpu=250 memory=128 group=g0 port=443 start=15 useCpu=50 useMemory=100
service name=s2 replicas=2 cpu=100 memory=128 group=g0 startFirst start=15 useCpu=10 useMemory=20
service name=s3 cpu=1500 memory=1024 group=g1 perNode=1 start=100 stop=10 useCpu=10 useMemory=100
service name=s4 replicas=3 cpu=1000 memory=2500 perNode=1 startFirst useCpu=400 useMemory=100
service name=s5 cpu=500 memory=1024 group=g0 useCpu=200 useMemory=400
scale at=87 service=s2 to=2
spot at=118 node=10
scale at=148 service=s1 to=2
rollback at=153 service=s5
scale at=181 service=s2 to=5 when=launching after=1
rollback at=233 service=s0 when=surge after=21
rollback at=234 service=s0 when=drained after=1
scale at=243 service=s0 to=6 when=launching after=16
scale at=283 service=s4 to=1 when=paused after=8
spot at=316 node=11
scale at=380 service=s0 to=12
spot at=485 node=11 when=paused after=28
rollback at=570 service=s4
scale at=592 service=s3 to=0
service name=u3 global local node=6 pin=label
service name=u2 node=6 pin=host useCpu=50 useMemory=400
service name=u1 bind useCpu=50 useMemory=400
service name=auto scaleBy=queue load=4 min=1 max=4 group=g1 startFirst start=45
load at=436 service=auto to=6
bad-release at=880 service=auto for=300
no-data at=1415 service=auto for=100
load at=1705 service=auto to=0
service name=used1 replicas=1 useCpu=700 useMemory=900 cpu=50 memory=64
use at=2290 service=used1 cpu=300 memory=100
service name=h0 useCpu=50 useMemory=100 group=g0 local start=100
use at=569 service=h0 memory=1800
service name=h1 useCpu=50 useMemory=100 group=g0 replicas=4
use at=569 service=h1 cpu=1200
terminate at=569 when=paused after=15 node=9
