# A relief runs out of time because its task starts slowly. The automatic upgrade replaces its node.
cluster seed=1 measured relieve autoUpgrade
group name=web min=1
service name=a useCpu=100 start=400
service name=b useCpu=100
use at=0 service=a cpu=1000
use at=0 service=b cpu=900
new-image at=1800
expect journal="its update has not ended"
expect outdated=0 upgrade=done
