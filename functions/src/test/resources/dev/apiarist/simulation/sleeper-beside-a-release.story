# A release wakes it. One that cannot start keeps it awake, and raises the usual alarm.
cluster seed=1 managers=1
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=300 replicas=2 group=web
expect at=0 service=shop_app running=0
release at=1 service=shop_app
expect at=30 service=shop_app running=2 once="it wakes: it has been deployed"
expect at=600 service=shop_app running=0
bad-release at=601 service=shop_app for=2400
expect at=2900 alarms=1.. about=shop_app
expect service=shop_app running=0
