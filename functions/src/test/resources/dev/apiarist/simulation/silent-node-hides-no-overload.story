# One of two replicas is on a node whose reports are useless. The other one shows the overload.
cluster seed=1 managers=1 measured
group name=web min=2 max=8 type=4x16
service name=busy scaleBy=cpu replicas=2 min=2 max=12 load=2 noise=0
reports at=60 node=0 are=huge
load at=300 service=busy to=8
expect at=1200 service=busy running=7..12
expect at=1200 alarms=1 about=busy saying="does not report"
end at=1201
