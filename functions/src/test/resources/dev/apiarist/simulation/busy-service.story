# A service without reservations scales by CPU. Its load rises to three CPUs for each node of two.
#
cluster seed=1 measured relieve
group name=web min=2 max=8 boot=90
service name=app replicas=2 cpu=0 memory=0 startFirst scaleBy=cpu min=2 max=30 load=2 cpuTarget=50
load at=600 service=app to=12
expect at=900 group=web nodes=3..
expect at=900 journal="no room for 4 tasks of app, by the CPU that the present nodes really use"
expect at=1200 group=web nodes=4.. hot=0
expect at=1800 service=app restarts=0
