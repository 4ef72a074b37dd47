# A job needs the second node every ten minutes. An alarm for fewer nodes does not remove it between the runs.
cluster seed=1 managers=1
group name=web min=1 max=4
service name=app cpu=1500
service name=job job=60 cron=10 endless cpu=1500
alarm at=30 group=web by=-1
expect at=10800 terminations=..1
end at=10800
