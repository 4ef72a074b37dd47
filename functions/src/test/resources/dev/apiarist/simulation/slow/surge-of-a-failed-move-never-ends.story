# Seed 7800028, surge-left: two of five running replicas share a node, and the additional tasks keep failing elsewhere. The surge never ends.
cluster seed=7800028 consolidateAfter=180 ingress=g0 lostEvents=20 lateEvents=60 hookAfterAbandon
group name=g0 min=1
service name=s0 cpu=100 memory=2500 local startFirst start=15 stop=40
service name=s1 replicas=3 cpu=100 memory=2500 startFirst start=15 stop=40
service name=s2 replicas=3 cpu=250 memory=128 group=g0 port=80 completes=900
service name=s3 replicas=4 group=g0 reschedule start=100
service name=s4 cpu=1000 memory=128 group=g0 startFirst
service name=agent global
upgrade at=1276 atOnce=3
only-here at=1754 service=s3 exits=40
upgrade at=2097 atOnce=3
only-here at=1276 service=s1 exits=40 for=1800 when=paused after=17
only-here at=2097 service=s2 exits=40 for=3600 when=drained after=10
upgrade at=5350
