# The surge of a removal would be a write, which could signal the finishing task again. So the unneeded node waits, and stays active.
cluster managers=1 consolidateAfter=60
group name=web min=1 max=3
service name=filler replicas=3 cpu=1500
service name=worker replicas=0 cpu=100 stop=600 grace=1200
scale at=0 service=worker to=3
scale at=30 service=worker to=2
scale at=30 service=filler to=0
expect at=550 group=web nodes=3 noJournal="it is chosen"
expect at=1500 group=web nodes=2
end at=1501
