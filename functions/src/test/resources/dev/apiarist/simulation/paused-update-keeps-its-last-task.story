# A release has updated one of two tasks, and then pauses, because new tasks no longer start.
# An upgrade must not drain the node of the only running task.
cluster seed=1 managers=1
group name=web min=2
service name=app replicas=2 start=45
release at=0 service=app
cannot-start at=70 service=app
upgrade at=600
expect service=app running=1 fewest=1
