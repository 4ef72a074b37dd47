# A node comes back from its drain. Later a request removes another, although its task fits nowhere.
cluster managers=1
group name=web min=1 max=2
service name=shop replicas=2 cpu=1500 memory=128
service name=db cpu=100 memory=128
only-here at=0 service=db for=3000
upgrade at=0
request-nodes at=4000 group=web by=-1
bounds at=4001 group=web min=1 max=1
expect journal="it comes back"
