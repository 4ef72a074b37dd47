# The services arrive before new foreign nodes have reported their resources. Nothing is bought for them.
cluster seed=2003241 consolidateAfter=60 staleReads=100 hookAfterAbandon
foreign workers=4 managers=0
group name=g0 type=2x8
service name=s0 replicas=9 cpu=1500 memory=1024 start=15 stop=10 crashes=900
service name=s1 replicas=9 start=45
service name=s2 replicas=3 cpu=500 memory=128 stop=40
service name=s3 replicas=6 cpu=250 memory=128 startFirst stop=10
service name=agent global
service name=u3 global local node=3 pin=label
service name=u2 replicas=6
service name=u1 bind
