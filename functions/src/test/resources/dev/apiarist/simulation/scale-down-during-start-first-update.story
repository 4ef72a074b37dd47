# An update that starts new tasks first needs room for them until it ends.
cluster seed=2004502 managers=5 consolidateAfter=60 lostEvents=100 staleReads=100 hookAfterAbandon
foreign workers=4 managers=2
group name=g0 min=3 max=3 headroom=3
group name=data zonal min=1 spot
service name=s0 cpu=1500 memory=128 startFirst start=100 stop=40
service name=s1 block cpu=500 memory=512
takeover at=568
only-here at=16 service=s0 exits=40 for=3600
only-here at=67 service=s0 exits=40 for=1800
scale at=111 service=s1 to=2
scale at=238 service=s0 to=3
only-here at=293 service=s0 exits=15 for=3600
scale at=438 service=s0 to=8 when=drained after=3
scale at=467 service=s1 to=3 when=paused after=0
scale at=520 service=s1 to=4
only-here at=548 service=s1 for=1800
scale at=578 service=s0 to=6 when=surge after=17
service name=u1
only-here at=312 service=u1 for=3600
