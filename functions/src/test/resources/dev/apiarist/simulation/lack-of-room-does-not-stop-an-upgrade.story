# A surplus node stays because its tasks have lacked room twice. An upgrade adds nodes, so it replaces that node.
cluster seed=1 managers=1 consolidateAfter=7200 autoUpgrade
group name=web min=1 max=4
service name=web replicas=0 cpu=100
service name=db replicas=0 cpu=600
service name=db2 replicas=0 cpu=600
service name=batch replicas=0 cpu=900
desired at=0 group=web by=1
scale at=200 service=web to=2
scale at=220 service=db to=1
scale at=240 service=db2 to=1
desired at=300 group=web by=-1
scale at=300 service=batch to=1 when=surge after=5
scale at=1200 service=batch to=0
scale at=1200 service=batch to=1 when=surge after=5
scale at=2400 service=batch to=0
new-image at=2500
expect outdated=0 upgrade=done journal="in two attempts"
