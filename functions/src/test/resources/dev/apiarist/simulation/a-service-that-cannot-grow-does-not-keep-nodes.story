# The new tasks of auto keep failing, so its old ones stay busy, and it seems to grow all day.
cluster seed=1 consolidateAfter=60
group name=web min=2 max=12
group name=spare min=1
service name=other replicas=3 cpu=1500 group=spare
service name=auto scaleBy=cpu load=1 min=1 max=20 start=100 cpu=500 perNode=1 group=web
only-here at=0 service=auto exits=40 for=9000
load at=0 service=auto to=3
scale at=300 service=other to=1
expect at=5000 group=spare nodes=1
