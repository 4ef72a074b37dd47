# The group leaves with the sleep, and a request brings it back. Sleep is no problem for doctor.
cluster seed=1 managers=1 consolidateAfter=60
group name=edge min=1
group name=web
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=600 cpu=1000 memory=256 group=web
expect at=600 group=web nodes=0 once="it falls asleep" noDoctor=shop_app alarms=0
call at=601 service=shop_app
expect at=611 group=web nodes=1 once="it wakes: it has a request"
expect at=800 service=shop_app running=1
expect group=web nodes=0 alarms=0
