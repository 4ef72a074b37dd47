cluster managers=1
group name=web min=2
service name=shop replicas=4 cpu=250
lose-scale-down at=0 service=shop
scale at=1 service=shop to=2
expect at=200 service=shop running=2 once="more tasks than replicas"
