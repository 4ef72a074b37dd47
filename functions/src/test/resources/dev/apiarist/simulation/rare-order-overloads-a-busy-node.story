# Only a rare order sends the drained task to a node that it makes hot. The plan must try enough orders.
cluster seed=2515988 slowCalls=3 lostEvents=20 lateEvents=10 staleReads=100 hookAfterAbandon measured closedAt=1437 closedFor=300 autoUpgrade
group name=g0 min=1 max=4 sizes ceiling=400
group name=g1 min=2 max=8 ceiling=800
group name=data zonal type=2x8 headroom=2 ceiling=400
service name=s0 replicas=9 cpu=1000 memory=2500 group=data perNode=1 stop=40 useCpu=400 useMemory=20
service name=s1 replicas=2 cpu=100 memory=512 reschedule stop=40 useCpu=400 useMemory=20
service name=s2 cpu=250 memory=1024 start=45 stop=10 useCpu=400 useMemory=100
service name=s3 replicas=6 cpu=1000 memory=128 perNode=1 port=80 useCpu=10 useMemory=20
service name=s4 block cpu=500 memory=512 replicas=2 stop=10 useCpu=200 useMemory=100
service name=agent global
scale at=0 service=s4 to=12 when=paused after=6
bounds at=23 group=data min=1 max=9
bounds at=61 group=g1 min=2 max=7
scale at=127 service=s2 to=6 when=drained after=11
bounds at=146 group=data min=0 max=8 when=launching after=19
scale at=281 service=s0 to=1 when=leaving after=15
scale at=422 service=s2 to=8 when=drained after=22
bounds at=446 group=data min=0 max=10 when=paused after=28
scale at=471 service=s0 to=5
scale at=523 service=s4 to=0 when=paused after=27
bounds at=526 group=data min=0 max=8 when=drained after=30
bounds at=595 group=data min=2 max=5 when=paused after=11
service name=used2 replicas=1 useCpu=300 useMemory=100
use at=1550 service=used2 cpu=900 memory=1200
service name=used1 replicas=3 useCpu=100 useMemory=100 cpu=50 memory=64
use at=2357 service=used1 cpu=900 memory=100
reports at=2289 node=11 for=400 are=missing
new-image at=41
