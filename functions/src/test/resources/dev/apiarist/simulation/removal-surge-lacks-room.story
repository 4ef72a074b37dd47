# The surge of an unneeded node lacks room. The node comes back, and no other is bought.
cluster seed=2000521 consolidateAfter=60 slowCalls=1 staleReads=20 balanceZones
group name=g0 sizes spot headroom=3 boot=20
service name=s0 replicas=9 cpu=250 memory=1024 group=g0 perNode=1 rollback
service name=s1 replicas=9 cpu=1000 memory=128 stop=40
service name=s2 replicas=2 cpu=1000 memory=1024 port=80 startFirst stop=10
service name=s3 replicas=6 cpu=250 memory=2500 reschedule rollback start=100 stop=40
service name=s4 replicas=4 cpu=250 memory=128 group=g0 perNode=1 reschedule start=15 stop=40
