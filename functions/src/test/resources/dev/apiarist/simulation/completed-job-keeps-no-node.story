# A job that has completed keeps no node of a group with sizes.
cluster seed=2608133
group name=g0 sizes headroom=2 boot=280
group name=g1 sizes
service name=s0 replicas=3 cpu=100
service name=s1 job=300 replicas=4 cpu=1000
scale at=0 service=s0 to=0
