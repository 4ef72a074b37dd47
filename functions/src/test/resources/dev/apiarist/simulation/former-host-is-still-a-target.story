# A port is no longer published in host mode. Its former target, a node of another group, now
# answers through the routing mesh. It is empty, but is drained only after its connections end.
cluster seed=1 consolidateAfter=60 ingress=web
group name=web min=1
group name=other
service name=proxy cpu=500 memory=500 group=other port=80
remove-service at=0 service=proxy
expect group=other nodes=0
