# A node costs $53 a month. Pending tasks and requests stop at two, but an upgrade gets its third.
cluster seed=1 managers=1
group name=web ceiling=120
service name=app replicas=3 cpu=1500
request-nodes at=0 group=web by=1
scale at=30 service=app to=2
upgrade at=60
expect group=web nodes=2 outdated=0 journal="another node would exceed its ceiling of $120 a month"
