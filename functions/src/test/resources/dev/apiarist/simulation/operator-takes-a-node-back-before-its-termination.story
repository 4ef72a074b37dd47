# The pass has decided to terminate the instance, and takes the lock of its group next.
cluster managers=1
group name=web min=2 advise
service name=app replicas=2
bounds at=0 group=web min=1
desired at=10 group=web by=-1
availability at=10 when=drained before=take
expect journal="its node is drained"
