# One new task is rejected, so Swarm pauses the update. All replicas run. Later the load needs ten.
cluster seed=1 managers=1 measured
group name=web min=1 max=6 type=4x16
service name=api replicas=4 cpu=250 memory=128 start=5 scaleBy=cpu min=4 max=12 load=4
sick at=299 node=0 for=6
release at=300 service=api
expect at=1790 alarms=0
load at=1800 service=api to=10
expect at=2700 alarms=1 about=api doctor="it has 4 replicas: it needs"
end at=2701
