# The routers and the service move to new nodes. Requests keep it awake, and later wake it.
cluster seed=1 managers=1
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=300 replicas=2 group=web
call at=0 service=shop_app for=900
upgrade at=30
expect at=900 service=shop_app running=2
expect at=2400 service=shop_app running=0 upgrade=done
call at=2401 service=shop_app
expect at=2420 service=shop_app running=2
