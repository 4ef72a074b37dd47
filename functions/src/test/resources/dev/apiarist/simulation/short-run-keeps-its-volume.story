# No pass sees this run while it is running.
cluster managers=1
group name=web min=1
service name=dump job=30 cron=30 cpu=100 local
upgrade at=200
expect outdated=1 journal="dump ran on it, and has left a local volume: give the job a block"
end at=900
