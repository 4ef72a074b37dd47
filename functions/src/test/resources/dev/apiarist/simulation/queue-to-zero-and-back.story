# A worker and its group go to zero while the queue is empty, and come back for new messages.
cluster seed=1
group name=jobs
service name=worker scaleBy=queue min=0 max=12 load=0 cpu=500 memory=256
expect at=1 group=jobs nodes=0
expect at=1 service=worker running=0
load at=10 service=worker to=6
expect at=400 service=worker running=6
load at=600 service=worker to=0
expect at=800 service=worker running=6
expect at=1000 service=worker running=0
expect group=jobs nodes=0
