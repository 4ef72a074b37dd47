cluster managers=1
group name=web min=1 max=3
foreign managers=1 workers=1
service name=invoices replicas=3 cpu=250 completes=30 restartDelay=3600
service name=prune global completes=10 restartDelay=3600
takeover at=0
expect at=7500 takeover=done foreign=0 noJournal="too few tasks"
