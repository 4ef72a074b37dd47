# The end of an overdue surge stops no running task, although it may be the next to fail.
cluster seed=2001183 consolidateAfter=180 lostEvents=20 lateEvents=10 staleReads=20
group name=g0 min=2 max=7 spot boot=150
group name=g1 min=3 max=3 type=4x16 sizes boot=280
group name=data zonal min=1 max=8 headroom=1
service name=s0 replicas=2 cpu=250 memory=512 start=15
service name=s1 replicas=3 cpu=250 memory=2500 group=g0 start=45 stop=10
service name=s2 replicas=4 cpu=1500 memory=2500 perNode=2 start=45
service name=s3 replicas=2 cpu=100 memory=2500 start=15 stop=40
service name=s4 replicas=6 cpu=100 memory=1024 group=g0 reschedule start=15
service name=s5 block cpu=500 memory=512 replicas=3
spot at=13 node=10 when=surge after=30
scale at=265 service=s0 to=5 when=leaving after=19
spot at=456 node=11 when=launching after=0
only-here at=459 service=s4 exits=40 for=3600 when=leaving after=9
spot at=832 node=0
scale at=1025 service=s4 to=4 when=paused after=25
spot at=1272 node=6 when=leaving after=17
spot at=1667 node=5
spot at=1688 node=2
only-here at=1704 service=s2 for=1800
only-here at=1774 service=s2 for=3600 when=launching after=17
service name=u3 local node=2 pin=label
service name=u2 replicas=8
service name=u1 local
scale at=148 service=u1 to=0
