# A task shows at most its reservation, so auto doubles step by step. In the end it needs the nodes that other has left.
cluster seed=1 consolidateAfter=60
group name=web min=1
service name=other replicas=3 cpu=1500
service name=auto scaleBy=cpu load=1 min=1 max=8 cpu=500 start=100
scale at=0 service=other to=1
load at=0 service=auto to=8
expect service=auto running=8
expect increases=0
