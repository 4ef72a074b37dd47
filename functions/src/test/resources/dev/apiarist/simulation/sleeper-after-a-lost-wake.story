# The next regular pass answers a lost wake. The routers repeat what a lost table has forgotten.
cluster seed=1 managers=1 lostWakes=100
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=300 group=web
call at=31 service=shop_app
expect at=60 service=shop_app running=0
expect at=105 service=shop_app running=1
expect at=900 service=shop_app running=0
lose-table at=901 for=60
call at=910 service=shop_app
expect at=1140 service=shop_app running=1
