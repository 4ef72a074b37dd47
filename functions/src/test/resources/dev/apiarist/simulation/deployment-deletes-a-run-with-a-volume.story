# The run starts, ends and is deleted between two passes.
cluster managers=1
group name=web min=1
service name=dump job=10 cron=30 local
deploy at=70 service=dump
upgrade at=200
expect outdated=1 journal="dump ran on it, and has left a local volume"
end at=900
