# The nodes that Apiarist has bought for a peak of 20 minutes do not stay.
cluster seed=1
group name=web min=1 max=10
service name=app replicas=1 cpu=1500
scale at=600 service=app to=10
scale at=1800 service=app to=1
expect at=1790 group=web nodes=10
expect group=web nodes=1
