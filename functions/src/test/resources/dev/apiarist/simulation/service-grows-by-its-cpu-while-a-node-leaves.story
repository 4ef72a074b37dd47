# The load rises while a node leaves. auto doubles step by step, and in the end it needs the node.
cluster seed=1 consolidateAfter=60
group name=web min=2
service name=a cpu=300 memory=128 start=100
service name=b cpu=300 memory=128 start=100
service name=auto scaleBy=cpu load=1 min=1 max=8 cpu=250 memory=128 start=45
bounds at=0 group=web min=1 max=6
load at=130 service=auto to=8
expect service=auto running=8
expect increases=0
