# A node comes for each run, and leaves after it.
cluster managers=1 consolidateAfter=60
group name=batch min=0
service name=report job=400 cron=30 cpu=1000 group=batch
expect at=300 service=report running=1
expect at=1700 group=batch nodes=0
expect at=2100 service=report running=1
expect launches=2 terminations=2 journal="has completed" noJournal="skipped"
