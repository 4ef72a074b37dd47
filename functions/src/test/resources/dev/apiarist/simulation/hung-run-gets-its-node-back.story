# The node is paused only for the first hour of the run.
cluster managers=1 seed=1
group name=web min=1
service name=job job=999999 cron=30
upgrade at=60
expect at=3000 paused=1
expect paused=0 service=job running=1 upgrade=running once="it comes back: a task of the job"
end at=4000
