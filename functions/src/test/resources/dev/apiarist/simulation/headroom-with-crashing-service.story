# Crashing tasks take the headroom at times. Its node must not be removed and bought again.
cluster seed=2000260 consolidateAfter=60 lostEvents=100 hookAfterAbandon
group name=g0 min=1 type=4x16 sizes spot headroom=3 boot=20
group name=data zonal type=2x8 boot=280
service name=s0 replicas=2 group=g0
service name=s1 replicas=6 cpu=100 memory=2500 perNode=1
service name=s2 replicas=4 cpu=500 memory=128 group=g0 reschedule rollback start=45 stop=10 crashes=40
service name=s3 block cpu=500 memory=512
service name=agent global cpu=100 memory=512
scale at=230 service=s0 to=6
scale at=407 service=s1 to=5 when=paused after=17
scale at=561 service=s3 to=0 when=paused after=1
only-here at=732 service=s2 exits=40 for=3600
only-here at=748 service=s1 for=1800
only-here at=816 service=s0 for=1800
scale at=922 service=s1 to=5
scale at=1018 service=s3 to=2
scale at=1055 service=s0 to=5
only-here at=1148 service=s3 exits=40 for=1800
scale at=1484 service=s3 to=8 when=leaving after=2
scale at=1534 service=s2 to=12 when=drained after=5
only-here at=1691 service=s3 exits=40 for=1800
