# The removal of a dead node lets Swarm roll an update back, which is over at once.
cluster seed=2550926
group name=g1 min=3
service name=s0
service name=s2
service name=s3
service name=s5 startFirst rollback
release at=353 service=s5
crash at=359 node=7
