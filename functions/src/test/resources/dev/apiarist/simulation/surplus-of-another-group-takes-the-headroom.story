# Zone balancing leaves a surplus in g0, whose task takes the headroom of data. No node is sold first.
cluster seed=2546251 balanceZones
group name=g0 spot
group name=data headroom=2
service name=s2 replicas=2 cpu=1500 group=g0
service name=s3 cpu=1000
service name=s4 cpu=1500 group=data
service name=agent global cpu=100
scale at=0 service=s4 to=10
rebalance at=0 node=2
