# An upgrade moves tasks that no plan foresees, so the tasks of an unneeded node could end up on a busy one.
# The node of web stays until the slow group has been upgraded too.
cluster managers=1 consolidateAfter=60
group name=web min=2
group name=slow min=3 boot=300
service name=a cpu=500 memory=128 group=web
service name=b cpu=500 memory=128 group=web
upgrade at=0
bounds at=800 group=web min=1
expect at=1100 group=web nodes=2
expect group=web nodes=1
