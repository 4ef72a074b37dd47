# The controller returns after a removal's deadline, and its first pass creates a task that the removal needs.
cluster seed=2612610 managers=1 slowCalls=3 hookAfterAbandon
foreign workers=4 managers=2
group name=g0 sizes boot=20
service name=s0 replicas=4 group=g0 port=443 rollback start=100
service name=s1 replicas=9 cpu=1500 memory=2500 start=100 stop=40
service name=s2 job=300 replicas=4 cpu=250 memory=512
takeover at=263
scale at=34 service=s2 to=2
terminate at=91 node=11
scale at=189 service=s2 to=2
scale at=269 service=s1 to=5
kill at=307 write=7 when=surge after=2
scale at=310 service=s1 to=12 when=surge after=24
kill at=381 write=2 when=launching after=28
hang at=414 node=0 when=paused after=6
terminate at=419 node=2
kill at=518 write=1 when=leaving after=7
service name=proxy onManagers global
service name=u1 bind
service name=auto scaleBy=schedule load=4 min=1 max=8 cpu=250 memory=512 group=g0 from=236 until=641
load at=610 service=auto to=2
bad-release at=705 service=auto for=300
no-data at=899 service=auto for=100
load at=957 service=auto to=0
bad-release at=949 service=auto for=300 when=surge after=21
load at=1328 service=auto to=0
request-service at=1589 service=auto by=1
