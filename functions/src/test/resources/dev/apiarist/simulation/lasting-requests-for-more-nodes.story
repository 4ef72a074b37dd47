# A program asks for a node every five minutes, for two hours. The node stays for as long, also at the maximum.
cluster seed=1
group name=web min=2 max=3
service name=app replicas=2 cpu=1500 startFirst
request-nodes at=0 group=web by=1 times=24 every=300
expect at=7200 launches=..1 terminations=0
expect group=web nodes=2 once="although a request asked for more"
