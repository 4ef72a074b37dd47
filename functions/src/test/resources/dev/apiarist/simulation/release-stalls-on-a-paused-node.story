# The node comes back for its old tasks, but Swarm would reject them as soon as it is active.
cluster managers=1
group name=web min=2
service name=shop replicas=4 cpu=250 startFirst
upgrade at=0
release at=0 when=surge after=5 service=shop unmet
release at=1800 service=shop
expect service=shop running=4 fewest=4 journal="it is paused for up to an hour" noJournal="becomes active after an hour"
