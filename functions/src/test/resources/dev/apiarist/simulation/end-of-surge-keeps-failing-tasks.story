# Seed 6201340, work-lost/removed: the end of a surge keeps tasks that fail on new nodes, and a new node leaves meanwhile. The old node comes back.
cluster seed=6201340 consolidateAfter=180 slowCalls=3 lostEvents=100 lateEvents=60
group name=g0 min=3 type=4x8 sizes spot advise headroom=2 boot=20
group name=g1 min=1 advise headroom=3
service name=s0 replicas=9 cpu=500 memory=128 start=45 stop=10
service name=s1 replicas=6 cpu=1500 memory=1024 perNode=2 start=100
service name=s2 rollback start=100
scale at=6388 service=s2 to=4 when=paused after=9
scale at=434 service=s2 to=8
only-here at=680 service=s2 exits=40 gracefully for=1800
only-here at=2047 service=s2 exits=40 for=3600
only-here at=421 service=s2 exits=40 gracefully for=3600 when=paused after=24
scale at=5608 service=s2 to=2
managers at=5777 to=1
scale at=6388 service=s1 to=3
upgrade at=421
service name=app start=600 replicas=1
