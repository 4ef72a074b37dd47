# A manager is cut off, and the write of the new list of managers fails. The rest of that pass must not see a swarm without nodes,
# in which the takeover would be done.
cluster
foreign workers=1 managers=0
group name=web min=0
service name=app replicas=4 cpu=250 memory=128 start=100
takeover at=0
lose-answer at=59 write=0
partition at=60 node=1 for=100
expect foreign=0 takeover=done
