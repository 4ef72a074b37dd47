# The controller dies in the pause, and loses its table. The labels are enough to go on.
cluster measured relieve
group name=web min=1
service name=a useCpu=100 start=45
service name=b useCpu=100 local
use at=0 service=a cpu=850
use at=0 service=b cpu=1000
lose-table at=300 when=paused after=5 for=200
kill at=300 when=paused write=0
expect hot=0 restarts=1 launches=1
