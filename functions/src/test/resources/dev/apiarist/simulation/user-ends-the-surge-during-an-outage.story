# The user ends a surge while AWS throttles the controller past the deadline. The next surge gets its time.
cluster seed=2525638 slowCalls=3 closedAt=503 closedFor=2400 autoUpgrade
foreign workers=3 managers=0
group name=g0 min=1 sizes advise closedAt=-181 closedFor=4200
group name=g1 max=7 advise boot=280
service name=s0 replicas=3 cpu=1000 memory=2500 port=443 start=100 stop=10
service name=s1 cpu=250 memory=512 port=443 rollback
service name=s2 replicas=2 cpu=500 memory=2500 startFirst start=45
service name=s3 replicas=9 cpu=250 memory=512 start=100
service name=s4 replicas=6 cpu=250 memory=2500 start=100
service name=s5 cpu=1500 memory=1024 group=g1 perNode=1 startFirst start=45 stop=40 crashes=900
takeover at=551
throttle at=181 share=5 for=700
throttle at=303 share=5 for=200 when=drained after=12
scale at=501 service=s0 to=1 when=paused after=7
throttle at=619 share=30 for=700
scale at=791 service=s5 to=2
scale at=818 service=s4 to=3
throttle at=985 share=100 for=700
scale at=1224 service=s2 to=2
scale at=1532 service=s3 to=3
service name=u1 local node=3 pin=label
new-image at=1004
expect foreign=1 noJournal="the time ran out"
