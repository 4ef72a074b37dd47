# Both nodes of a zone are cut off. The spare one returns first and gets the task, while the old task still runs.
cluster seed=1
group name=data zonal min=2 max=2
service name=db block cpu=500 memory=512
partition at=0 node=4 for=240
partition at=30 node=3 for=240
expect service=db running=1 noJournal="by force" once="it is detached: no task"
