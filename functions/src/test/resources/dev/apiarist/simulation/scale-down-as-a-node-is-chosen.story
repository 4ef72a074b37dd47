# The user scales a service down during its surge, so a surplus node becomes free. The end of the surge deletes the tasks that
# still stop there, in the pass that chooses the node. The node waits for them all the same.
cluster seed=10810086 managers=1 consolidateAfter=180 slowCalls=3 lateEvents=10 balanceZones hookAfterAbandon measured autoUpgrade
group name=g0 min=1 max=8 advise boot=150 ceiling=120
service name=s0 replicas=2 cpu=1000 memory=128 group=g0 reschedule useCpu=50 useMemory=20
service name=s1 replicas=6 cpu=1500 memory=2500 startFirst start=45 stop=40 useCpu=10 useMemory=20
bad-release at=233 service=s0 for=1800 when=leaving after=3
bad-release at=233 service=s0 for=300 when=surge after=6
bad-release at=419 service=s1 for=1800 when=leaving after=26
upgrade at=419
protect at=419 when=paused
scale at=458 service=s0 to=1
scale at=419 service=s1 to=1 when=paused after=1
scale at=572 service=s0 to=3
service name=u1 useCpu=200 useMemory=100
only-here at=334 service=u1
service name=auto scaleBy=queue load=4 min=0 max=12 cpu=1000 memory=512 start=45
load at=359 service=auto to=6
request-service at=435 service=auto by=-2
load at=1189 service=auto to=12
load at=1690 service=auto to=0
terminate node=4 at=233
service name=app maxAttempts=2 window=120 replicas=2 useCpu=50 useMemory=100
only-here at=170 service=app exits=15
service name=used2 replicas=1 useCpu=100 useMemory=900
use at=1649 service=used2 cpu=900 memory=1200
service name=used1 replicas=2 useCpu=700 useMemory=100
use at=2134 service=used1 cpu=900 memory=1200
reports at=741 node=8 for=1500 are=missing
new-image at=1916
pause at=1359 for=2400
pause at=1905 for=2400
resume at=2842
group name=day min=4 max=10
bounds at=0 group=day min=1 max=6
service name=day0 group=day replicas=2 useCpu=1100 useMemory=1800
use service=day0 cpu=50 memory=150 at=615
use service=day0 cpu=1100 memory=1800 at=7615
service name=day1 group=day replicas=1 useCpu=1100 useMemory=200 cpu=100 memory=128
use service=day1 cpu=50 memory=150 at=615
use service=day1 cpu=1100 memory=200 at=7615
service name=day2 group=day replicas=1 useCpu=1100 useMemory=1800 cpuLimit=1000 memoryLimit=2000
use service=day2 cpu=50 memory=150 at=615
use service=day2 cpu=1100 memory=1800 at=7615
service name=shop replicas=4 cpu=900 memory=256 group=g0
shortage at=837 group=g0 for=4000
scale at=875 service=shop to=8
end at=600
