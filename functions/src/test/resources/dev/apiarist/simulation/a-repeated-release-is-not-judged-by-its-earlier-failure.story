# Swarm still lists the task that failed before the rollback. It says nothing about the second attempt.
cluster seed=1
foreign workers=2 managers=1
group name=web min=1
service name=app replicas=4 cpu=1500 rollback start=100
bad-release at=0 service=app for=300
takeover at=305
expect foreign=0
