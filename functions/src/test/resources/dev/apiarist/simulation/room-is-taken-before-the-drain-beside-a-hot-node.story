# The room that the plan has seen is taken before the drain, and only a hot node could run the task.
cluster seed=1 managers=1 measured consolidateAfter=300 ingress=web
group name=web min=1 max=2
group name=one type=2x8 min=1 max=1
service name=db local useCpu=50 useMemory=100 cpu=10 memory=5000
service name=pad replicas=5 group=one cpu=300 memory=64 useCpu=10 useMemory=20
service name=keep group=web local cpu=10 memory=64 useCpu=10 useMemory=20
service name=other group=web cpu=1500 memory=64 useCpu=10 useMemory=20
service name=app replicas=0 cpu=800 memory=64 useCpu=50 useMemory=100
use at=0 service=db cpu=3000
scale at=0 service=app to=1
deploy at=3000 service=other to=0
release at=3000 service=pad cpu=10
scale at=3000 service=other to=1 when=paused after=30
expect journal="it comes back: app would lack room"
