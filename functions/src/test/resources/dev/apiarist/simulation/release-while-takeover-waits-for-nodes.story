# A foreign node is paused, and waits for a new node. Meanwhile a release stops its task.
# The new task must pass the watch before the node is removed, as it would without the wait.
cluster managers=1
foreign workers=2 managers=0
group name=web min=0 boot=280
service name=app start=100
service name=other start=15
takeover at=0
release at=290 service=app
expect at=430 foreign=2
expect foreign=0 takeover=done
