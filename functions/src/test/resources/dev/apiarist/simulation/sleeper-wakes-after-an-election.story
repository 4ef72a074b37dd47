# Node states are not trusted for a minute after a change of leader, but a wake does not wait for that.
cluster seed=1
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=300 group=web
expect at=20 service=shop_app running=0
leader at=30
call at=32 service=shop_app
expect at=56 service=shop_app running=1
