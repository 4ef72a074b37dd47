# A deployment raises the minimum during an upgrade, so the new node replaces no old one.
cluster seed=2003911 lateEvents=10 balanceZones hookAfterAbandon
group name=g0 min=2 sizes headroom=1
group name=g1 min=2 max=3 sizes headroom=3 boot=150
service name=s0 replicas=2 cpu=1500 memory=1024 startFirst start=45
service name=s1 replicas=4 cpu=1500 memory=2500 start=45 stop=10
service name=s2 job=2400 replicas=4 cpu=1000 memory=512
upgrade at=8
bounds at=165 group=g1 min=1 max=3 when=leaving after=3
scale at=443 service=s2 to=4
bounds at=579 group=g1 min=3 max=10 when=paused after=13
service name=u2 local node=1 pin=label
scale at=180 service=u2 to=0
service name=u1
only-here at=238 service=u1 for=3600
