# The tasks fill their nodes, but get all the CPU that they need. So new nodes do not raise their use, and the same load later waits for none.
cluster seed=1 measured relieve
group name=web min=2 max=8 boot=90
service name=app replicas=4 cpu=0 memory=0 startFirst scaleBy=cpu min=4 max=30 load=4
load at=600 service=app to=8
expect at=660 service=app running=4 increases=1
load at=1200 service=app to=2
expect at=14000 group=web nodes=2
load at=14000 service=app to=8
expect at=14060 service=app running=8 increases=1
load at=14100 service=app to=2
