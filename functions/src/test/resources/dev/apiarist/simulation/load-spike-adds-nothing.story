# The load doubles for five seconds, between two regular reports.
cluster seed=1 measured
group name=web min=3 max=4
service name=app replicas=3 cpu=500 memory=128 start=5 startFirst scaleBy=cpu min=2 max=12 load=3
load at=638 service=app to=6
load at=643 service=app to=3
expect noJournal="Scaling app"
