# It wakes during a pause, but falls asleep only after the pause. A closed window does not keep it awake.
cluster seed=1 managers=1 closedAt=840 closedFor=900
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=300 group=web
pause at=0 for=900
call at=60 service=shop_app
expect at=80 service=shop_app running=1
expect at=890 service=shop_app running=1
expect at=1050 service=shop_app running=0
