# Its user starts it by hand, and then stops it. No request and no release brings it back.
cluster seed=1 managers=1
group name=edge min=1
group name=web min=1
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=300 group=web
scale at=0 service=shop_app to=2
scale at=60 service=shop_app to=0
call at=100 service=shop_app for=300
release at=200 service=shop_app
expect service=shop_app running=0 noJournal="it wakes"
