# Two services are to move, but the load ends after the first. The second is not restarted.
cluster measured relieve managers=1
group name=web min=1
service name=db local useCpu=100
service name=a monitor=150 useCpu=200
service name=b useCpu=190
service name=c useCpu=190
use at=0 service=db cpu=1270
use at=300 when=paused after=15 service=db cpu=100
expect at=1500 hot=0 restarts=1
