# A release leaves the pending additional tasks stuck. An operator opens the terminating node, so
# its second drain pauses the update. Releasing the tasks would resume it, which is up to the user.
cluster seed=1
group name=web min=2 boot=280
service name=app replicas=4 cpu=1000 startFirst stop=40
terminate at=0 node=0
release at=0 service=app when=surge after=4
availability at=236 node=0
expect journal="its stuck tasks cannot be released"
