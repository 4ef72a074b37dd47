# The node waits for the next run, which takes much longer than a drain may.
cluster managers=1
group name=web min=1
service name=invoices cpu=250 completes=30 restartDelay=7200
service name=shop replicas=2 cpu=250
upgrade at=0
expect at=3000 journal="the next run of invoices is due"
expect at=6400 upgrade=done outdated=0 noJournal="too few tasks"
