# A service needs twice its scaleMax, and its tasks are at their limit. It no longer wakes the controller.
cluster seed=1 measured
group name=web min=2
service name=app replicas=4 scaleBy=cpu cpuTarget=70 cpuLimit=250 min=2 max=4 load=4 noise=2
load at=0 service=app to=8
expect at=500 noDoctor="scaleMax" alarms=0
expect at=800 doctor="app: it needs at least 6 replicas, and scaleMax has allowed only 4" alarms=1 about=app saying="it is overloaded"
load at=900 service=app to=4
expect at=1100 noDoctor="scaleMax"
