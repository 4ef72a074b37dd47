# Plans remove nodes that were added by hand. The journal says so once, and names the way to keep them.
cluster seed=1 managers=1
group name=web min=1 max=5
service name=app replicas=1 cpu=1500
scale at=0 service=app to=2
scale at=600 service=app to=1
expect at=2390 group=web nodes=1 noJournal="although"
desired at=2400 group=web by=3
expect group=web nodes=1 once="somebody has raised its desired capacity from 1 to 4"
