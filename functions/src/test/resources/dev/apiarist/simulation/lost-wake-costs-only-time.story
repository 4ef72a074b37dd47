# The wakes for a doubled load are lost, so the next regular decision adds the replicas.
cluster seed=1 measured lostWakes=100
group name=web min=3 max=4
service name=app replicas=3 cpu=500 memory=128 start=5 startFirst scaleBy=cpu min=2 max=12 load=3
load at=631 service=app to=6
expect at=665 service=app running=3
expect at=710 service=app running=6
