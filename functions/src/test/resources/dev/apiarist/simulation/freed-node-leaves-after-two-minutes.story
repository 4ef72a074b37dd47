# The service has waited 15 minutes, so its node waits only two. That of another service waits ten.
cluster seed=1 managers=1 measured
group name=web min=1 max=4
group name=jobs min=1 max=4
service name=app group=web scaleBy=cpu cpu=900 memory=128 startFirst replicas=6 load=6 min=1 max=6
service name=other group=jobs cpu=900 memory=128 startFirst replicas=6
load at=3600 service=app to=4
scale at=4500 service=other to=4
expect at=4480 group=web nodes=3
expect at=5000 group=web nodes=2
expect at=5000 group=jobs nodes=3
expect at=5500 group=jobs nodes=2
end at=5500
