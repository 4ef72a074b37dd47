# A worker is scaled away, and takes an hour to finish its job. Its unneeded node waits for that, and then leaves.
cluster seed=1
group name=jobs min=0
service name=encoder replicas=1 cpu=1500 stop=3600 scaleBy=queue min=0 max=4 load=1
load at=0 service=encoder to=0
expect at=3600 terminations=0
expect at=6000 group=jobs nodes=0
expect noJournal="was forced"
