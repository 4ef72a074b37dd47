# Swarm waits after each task, and once more at the end. Such an update is slow, but has not failed.
cluster measured relieve managers=1
group name=web min=1
service name=shop replicas=2 startFirst delay=240 useCpu=100
service name=db local useCpu=100
use at=0 service=shop cpu=450
use at=0 service=db cpu=950
expect hot=0 restarts=2 once="its relief has ended" noJournal="its relief stops"
