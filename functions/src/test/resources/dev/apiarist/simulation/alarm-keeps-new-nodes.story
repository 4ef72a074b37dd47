# An alarm for fewer nodes removes neither the node that is launching for pending tasks, nor that of an upgrade.
cluster seed=1 managers=1
group name=web min=1 max=4 boot=280
service name=app replicas=1 cpu=1500
alarm at=0 group=web by=-1
scale at=200 service=app to=2
expect at=900 service=app running=2 launches=1 terminations=0
upgrade at=900
expect upgrade=done launches=3 terminations=2
