# Swarm tries another node every few seconds. None of them asks for the volume.
cluster seed=1 managers=1
group name=data zonal min=3 max=3
service name=db block replicas=1
sick at=0 node=0 for=900
sick at=0 node=1 for=900
sick at=0 node=2 for=900
release at=1 service=db
expect at=880 passes=..80
expect at=980 service=db running=1
end at=980
