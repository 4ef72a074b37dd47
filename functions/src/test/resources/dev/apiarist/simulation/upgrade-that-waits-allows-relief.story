# The automatic upgrade waits for a repeating job of another group.
cluster seed=1 managers=1 autoUpgrade measured relieve
group name=web min=1 max=10
group name=jobs min=1 max=2
service name=web replicas=3 useCpu=200 useMemory=200 startFirst group=web
service name=backup completes=120 restartDelay=5400 group=jobs
new-image at=0
use at=1800 service=web cpu=700
expect at=3300 hot=0 upgrade=running outdated=1
expect upgrade=done outdated=0
end at=5400
