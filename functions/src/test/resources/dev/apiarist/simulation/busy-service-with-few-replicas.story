# A small reservation never makes a task pending, and scaleMax leaves each task far above its target.
cluster seed=1 measured relieve
group name=web min=2 max=8 boot=90
service name=app replicas=2 cpu=250 cpuLimit=2000 startFirst scaleBy=cpu min=2 max=10 load=2
load at=600 service=app to=36
expect at=660 increases=1
expect at=1800 service=app running=10 hot=0 restarts=0
