# The old node of the group jobs is paused, and its other service has yet to move.
cluster seed=1 managers=1 measured relieve
group name=web min=1 max=10
group name=jobs min=1 max=2
service name=web replicas=3 useCpu=200 useMemory=200 startFirst group=web
service name=api replicas=2 group=jobs
service name=report job=2000 cron=59 group=jobs
upgrade at=60
use at=900 service=web cpu=700
expect at=1700 hot=0 outdated=1 service=api running=2 journal="it leaves after the run of report"
expect upgrade=done outdated=0 noJournal="was stopped"
end at=2600
