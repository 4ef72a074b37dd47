# A long queue is worked off at the maximum.
cluster seed=1
group name=web min=2
service name=app replicas=2 scaleBy=queue min=1 max=4 load=2
load at=0 service=app to=20
expect at=800 doctor="app: it needs 20 replicas, and scaleMax has allowed only 4"
expect alarms=0
