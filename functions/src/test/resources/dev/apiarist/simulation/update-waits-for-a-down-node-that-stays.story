# An update waits for its new task on a Down node, which stays for its local volume. The service's stuck tasks wait too.
cluster seed=1 managers=1
group name=web min=2
service name=data replicas=2 local
service name=app replicas=1 cpu=1500 start=100
scale at=0 service=app to=4
release at=5 service=app
hang at=30 node=1
expect service=app running=2
