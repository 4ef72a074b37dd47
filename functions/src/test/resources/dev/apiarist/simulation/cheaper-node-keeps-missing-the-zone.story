# A single cheaper node would launch in the zone of another node, and the old one would stay as the
# last in its own. So every zone gets one.
cluster seed=1 managers=1 consolidateAfter=60
group name=web min=1 max=8 type=4x16 sizes
service name=app replicas=4 cpu=100 memory=512
service name=big replicas=8 cpu=1900 memory=512
scale at=0 service=big to=0
expect at=3000 group=web types=2x4,2x4,4x16
