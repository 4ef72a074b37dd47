# A single crash of a new task looks like a service that works only on its old node.
cluster seed=2308099 slowCalls=3 lostEvents=100 balanceZones measured
foreign workers=3 managers=2
group name=g0 max=8 boot=150
service name=s0 replicas=2 cpu=1000 memory=1024 startFirst useCpu=10 useMemory=400
service name=s1 replicas=9 cpu=100 memory=1024 port=80 startFirst rollback start=100 useCpu=10 useMemory=400
takeover at=1179
scale at=58 service=s0 to=0 when=paused after=30
scale at=155 service=s0 to=5
scale at=413 service=s1 to=2 when=leaving after=15
scale at=912 service=s1 to=2
scale at=1037 service=s0 to=0 when=leaving after=16
crash-task at=1182 service=s0 when=surge after=12
crash-task at=1407 service=s1
scale at=1566 service=s0 to=6
crash-task at=1586 service=s0
