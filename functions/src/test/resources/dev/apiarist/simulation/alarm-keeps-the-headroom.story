# The second node is empty, but a plan would buy it again for the headroom. The third one may leave.
cluster seed=1 managers=1
group name=web min=1 max=4 headroom=2 advise
service name=app replicas=1 cpu=1800
desired at=0 group=web by=1
alarm at=300 group=web by=-1
expect group=web nodes=2 launches=1 terminations=1 journal="a plan would buy another node"
