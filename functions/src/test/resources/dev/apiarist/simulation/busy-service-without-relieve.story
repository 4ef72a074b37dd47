# Without relieve, a busy service gets its replicas on the full nodes, and doctor says what would help.
cluster seed=1 measured
group name=web min=2 max=8 boot=90
service name=app replicas=2 cpu=0 memory=0 startFirst scaleBy=cpu min=2 max=30 load=2
load at=600 service=app to=12
expect at=700 service=app running=8
expect at=1200 increases=0 doctor="app: its nodes have no CPU for more replicas"
load at=1300 service=app to=2
