# A replica outlasts a scale-down, but an update moves it at that moment. Its old node keeps the data.
cluster seed=2 managers=1
group name=web min=5
service name=db replicas=4 local start=100
service name=app replicas=6
release at=0 service=db
scale at=5 service=db to=3
upgrade at=600
