# A service keeps failing, mostly on nodes that have left since. Swarm still knows these tasks, so
# the next crash brings no node back.
cluster seed=4 managers=1
foreign workers=3 managers=0
group name=web min=1
service name=crasher cpu=250 memory=128 start=100 crashes=40
takeover at=0
expect foreign=0 noJournal="it comes back"
