# The router that had the last request leaves. The other one has been idle for long.
cluster seed=1 managers=1
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=600 group=web
call at=0 service=shop_app router=1
call at=550 service=shop_app router=1
scale at=620 service=ingress_router to=1
expect at=1100 service=shop_app running=1
expect at=1500 service=shop_app running=0
