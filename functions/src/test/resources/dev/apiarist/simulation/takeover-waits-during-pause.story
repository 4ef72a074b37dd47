# A takeover neither demotes nor removes a node before the operator resumes.
cluster seed=1
foreign managers=2 workers=1
group name=web min=1
service name=app replicas=3
pause at=0
takeover at=60
resume at=1500
expect at=1490 foreign=3 managers=5 takeover=running
expect foreign=0 takeover=done
