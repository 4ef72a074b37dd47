# The user's own replicas fill the node of a job's data.
cluster seed=1 managers=1
group name=web min=1 max=1
service name=app cpu=1000
service name=nightly cron=30 job=90 cpu=250 local
scale at=600 service=app to=2
expect at=2000 journal="where it does not fit"
end at=2000
