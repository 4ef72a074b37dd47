# The first service that moves works only on its node. It returns, and no other service restarts.
cluster measured relieve
group name=web min=1
service name=a useCpu=100
service name=b useCpu=100
service name=c useCpu=100
only-here at=0 service=a exits=15
use at=0 service=a cpu=700
use at=0 service=b cpu=600
use at=0 service=c cpu=550
expect restarts=1 once="its relief stops: a did not run on other nodes"
expect service=a running=1
expect group=web nodes=1
