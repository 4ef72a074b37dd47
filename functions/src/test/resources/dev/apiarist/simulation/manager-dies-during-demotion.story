# A manager hangs just before another is demoted. Swarm cannot complete the demotion, so it is undone.
cluster seed=2004719 slowCalls=3 hookAfterAbandon
group name=g0 min=2 max=5 type=4x8 headroom=3 boot=150
service name=s0 cpu=250 memory=2500 group=g0 start=15
terminate-manager at=15 node=0
hang at=191 node=2 when=drained after=12
desired at=363 group=g0 by=-2
desired at=414 group=g0 by=1
kill at=437 write=5 when=paused after=0
terminate-manager at=441 node=8 when=leaving after=17
scale at=472 service=s0 to=1 when=paused after=23
hang at=487 node=6 when=leaving after=17
only-here at=524 service=s0 for=1800
kill at=549 write=7 when=paused after=18
