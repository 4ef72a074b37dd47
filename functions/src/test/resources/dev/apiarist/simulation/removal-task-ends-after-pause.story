# A task crashes right after the pause, and restarts on another node. It is watched there.
cluster seed=1 managers=1
group name=web min=1
service name=db
only-here at=0 service=db exits=15
upgrade at=10
crash-task at=10 service=db when=paused
expect service=db running=1
expect outdated=1 upgrade=stopped
