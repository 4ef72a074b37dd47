# The drained tasks of s0 find no room, so its additional ones stay. With them, the drained task of used1 would overload its node.
cluster seed=2597442 measured
group name=g0 min=1 sizes
service name=s0 replicas=9 memory=2500 stop=40 useCpu=200
upgrade at=2228
service name=used1 replicas=3
use at=0 service=used1 cpu=900
