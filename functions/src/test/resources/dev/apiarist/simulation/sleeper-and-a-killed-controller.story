# The controller is killed just before it writes a wake, and later gets no answer to a sleep.
cluster seed=1 managers=1
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=600 group=web
call at=0 service=shop_app
kill at=0 before=changeSleep write=0
expect at=60 service=shop_app running=0
expect at=200 service=shop_app running=1
lose-answer at=300 before=changeSleep write=0
expect at=1200 service=shop_app running=0
call at=1201 service=shop_app
expect at=1220 service=shop_app running=1
