# The node that gets the single replica crashes, so Swarm rolls the forced update back, and with it the label that records the relief.
# The next relief must wait an hour all the same.
cluster managers=1 measured relieve
group name=web min=2
service name=app rollback start=100 useCpu=50 useMemory=100
service name=busy useCpu=50 useMemory=100
service name=db local useCpu=50 useMemory=100
use at=0 service=app cpu=1200
use at=0 service=db cpu=900
crash at=0 node=1 when=paused after=30
expect at=3000 restarts=1
