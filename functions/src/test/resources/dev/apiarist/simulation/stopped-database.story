# Swarm deletes the tasks of a service that is scaled to 0. Its node stays, also when the service is removed.
cluster seed=1
group name=web
service name=db local cpu=500 memory=512
scale at=0 service=db to=0
expect at=3000 group=web nodes=1 terminations=0
remove-service at=3000 service=db
expect group=web nodes=1
