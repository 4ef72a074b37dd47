# Another manager hangs while an old one is in its last step. The upgrade goes on after the repair.
cluster seed=2595898 slowCalls=10 balanceZones
group name=g0 sizes
service name=s0
service name=s1 replicas=2
service name=s2
hang at=701 node=10
upgrade at=912
remove-service at=0 service=s0
hang at=1151
service name=auto reschedule start=15
release at=584 service=auto
service name=used1 replicas=2
service name=h0 replicas=4 local
service name=h1
