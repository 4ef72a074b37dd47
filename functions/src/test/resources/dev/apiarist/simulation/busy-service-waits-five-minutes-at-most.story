# The new nodes take eight minutes. The replicas crowd onto the old ones, and a relief moves them.
cluster seed=1 measured relieve
group name=web min=2 max=8 boot=480
service name=app replicas=2 cpu=0 memory=0 startFirst scaleBy=cpu min=2 max=30 load=2
load at=600 service=app to=10
expect at=900 service=app running=4 increases=1
expect at=935 service=app running=8
expect at=1800 service=app running=10 hot=0
