# The queue cannot be read, while it needs nine workers. The one worker of scaleMin runs.
cluster seed=1 managers=1
group name=web min=2 max=6
service name=worker replicas=1 cpu=250 memory=128 scaleBy=queue min=1 max=10 load=1
no-data at=300 service=worker for=1500
load at=600 service=worker to=9
expect at=850 alarms=0
expect at=1200 alarms=1 about=worker
