# The node rejects a task just after its pause. The service is still watched, as if the task had stayed.
cluster seed=1 managers=1 ingress=web slowCalls=20
group name=web min=1 advise
service name=app replicas=2 start=100
only-here at=0 service=app for=3600
desired at=0 group=web by=1
scale at=1033 service=app to=3
desired at=1029 group=web by=-1
crash-task at=1140 service=app
crash-task at=1141 service=app
