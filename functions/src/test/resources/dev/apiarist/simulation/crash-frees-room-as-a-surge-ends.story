# A crash gives a pending task of a surge room just as the surge would end. Swarm would then keep it
# in place of a running one.
cluster seed=28 managers=1 slowCalls=10
group name=web type=4x16
service name=app replicas=4 cpu=1500 memory=128 start=15
service name=crasher replicas=6 cpu=1500 memory=128 start=25 crashes=40
upgrade at=0
expect service=app running=4
