# One task uses a whole node, whatever the load is.
cluster seed=1 measured relieve
group name=web min=1 max=8 boot=90
service name=app replicas=1 cpu=0 memory=0 startFirst scaleBy=cpu min=1 max=30 load=1 spinning=1
deploy at=3000 service=app to=1
expect at=120 increases=1
expect at=14400 increases=1
end at=14400
