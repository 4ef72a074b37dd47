# Three stopping workers fill the node for an hour, so the new tasks need another one.
cluster managers=1
group name=web min=1 max=2
service name=worker replicas=3 cpu=600 stop=3600
service name=shop replicas=1 cpu=100
scale at=0 service=worker to=0
release at=10 service=shop cpu=1000
expect at=500 service=shop running=1
