# The removal begins before the run of the rarer job. The drained node then waits for the other.
cluster managers=1
group name=web min=1
service name=invoices completes=30 restartDelay=5400
service name=report completes=30 restartDelay=3600
upgrade at=3500
expect at=8000 upgrade=done outdated=0 journal="the next run of report is due"
