# A start-first update could move both replicas to the node that has returned. A surge moves one.
cluster seed=1
group name=web min=2 max=2
service name=web replicas=2 cpu=250 memory=256 reschedule startFirst overZones
zone-loss at=0 zone=1 for=200
expect at=750 service=web running=2 spread=2 once="to use the new node" noJournal="a rolling update"
