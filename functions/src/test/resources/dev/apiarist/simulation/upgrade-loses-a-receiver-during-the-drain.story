# The node that got the tasks dies just after the drain. The old node comes back, and the upgrade tries it again.
cluster seed=1 managers=1
group name=web min=1
service name=app cpu=1500 start=45
upgrade at=0
hang at=0 node=1 when=drained after=3
expect upgrade=done outdated=0 journal="it comes back"
