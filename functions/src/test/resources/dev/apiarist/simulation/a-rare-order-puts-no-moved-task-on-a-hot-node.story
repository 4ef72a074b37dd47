# h1 keeps its node hot, and its bind mount keeps it active. In about one order of twelve, the drain's replacement of s3 starts there.
cluster seed=2308400 consolidateAfter=60 ingress=g0 lostEvents=20 lateEvents=10 staleReads=100 measured relieve
group name=g0 min=3 sizes
service name=s0 group=g0 reschedule rollback
service name=s1 replicas=4 cpu=100 memory=128 group=g0 reschedule rollback start=100
service name=s2 replicas=4 cpu=1500 memory=128 perNode=1
service name=s3 replicas=3 cpu=500 memory=1024 reschedule start=45 stop=10
service name=s4 replicas=9 cpu=1500 memory=1024 port=80 start=100 stop=10
service name=s5 replicas=6 cpu=1000 memory=2500 start=15
service name=agent global
service name=h0 useCpu=50 useMemory=100 group=g0 replicas=4 perNode=1 start=15
use at=348 service=h0 cpu=3000
service name=h1 bind useCpu=50 useMemory=100 group=g0 startFirst start=100
use at=348 service=h1 cpu=3000
