# Each new task uses a whole node. Only scaleMax ends the purchases.
cluster seed=1 measured relieve
group name=web min=1 max=20 boot=90
service name=app replicas=1 cpu=0 memory=0 startFirst scaleBy=cpu min=1 max=6 load=1 spinning=99
expect at=7200 group=web nodes=..7 alarms=1 about=app saying="it is overloaded"
end at=7200
