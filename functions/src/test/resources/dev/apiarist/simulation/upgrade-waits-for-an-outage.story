# A zone with an old manager is cut off while that manager leaves. Like a repair, the upgrade terminates no node of an outage.
cluster seed=1
group name=web min=3
upgrade at=0
bad-zone at=0 when=paused zone=1 cut for=600
expect upgrade=done outdated=0 managers=3
