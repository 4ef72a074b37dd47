# The user's own wait holds for every node, even if it equals the default.
cluster seed=1 managers=1 measured consolidateAfter=600
group name=web min=1 max=4
service name=app scaleBy=cpu cpu=900 memory=128 startFirst replicas=6 load=6 min=1 max=6
load at=3600 service=app to=4
expect at=5000 group=web nodes=3
expect at=5500 group=web nodes=2
end at=5500
