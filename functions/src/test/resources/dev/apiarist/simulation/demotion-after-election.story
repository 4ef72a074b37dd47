# After an election, a dead manager looks reachable for a moment. No other manager is demoted then.
cluster seed=2004468 consolidateAfter=60 lostEvents=100 staleReads=100 balanceZones
group name=g0 min=3 sizes boot=20
group name=g1 min=2 spot boot=280
service name=s0 replicas=6 cpu=100 memory=128 local reschedule startFirst start=100 stop=10
leader at=12 node=8
scale at=58 service=s0 to=1 when=launching after=26
leader at=67 node=10
zone-loss at=122 zone=0 for=1200
release at=138 service=s0 cpu=1000
scale at=166 service=s0 to=12 when=leaving after=24
terminate-manager at=191 node=5
leader at=243 node=2 when=launching after=24
leader at=267 node=0
