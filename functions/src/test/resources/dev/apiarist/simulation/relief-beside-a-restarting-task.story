# The worker restarts on another node every minute. When a relief is planned, it may be on the small node that the last relief emptied.
# That node must be paused all the same, or the app returns to it.
cluster seed=1 managers=1 measured relieve
group name=small min=3
group name=large type=4x8
service name=app replicas=3 start=100 useCpu=50 useMemory=100
service name=worker cpu=250 memory=512 start=15 completes=40
use at=13 service=app cpu=3000
expect at=3000 hot=0
