# A stream keeps it awake, also in the old process after a reload. So does a router that cannot wake it.
cluster seed=1 managers=1
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=300 group=web
call at=0 service=shop_app stream for=1200
reload at=100
expect at=1450 service=shop_app running=1
expect at=1700 service=shop_app running=0
old-router at=1701 for=1200
expect at=2800 service=shop_app running=1 once="it wakes: not every router can wake it" doctor="it stays awake"
expect service=shop_app running=0 noDoctor="it stays awake"
