# An operator drains the node that a relief has paused. It stays drained.
cluster measured relieve
group name=web min=1
service name=a useCpu=100 start=100
service name=b useCpu=100
use at=0 service=a cpu=1000
use at=0 service=b cpu=850
availability at=300 when=paused after=10 to=drain
expect once="its relief ends early"
expect noJournal="is not used by replicated tasks"
