# One of the jobs always runs, so the old node is never free unless it is paused.
cluster managers=1 seed=1
group name=web min=1
service name=app cpu=500
service name=even job=400 cron=10 crontab="0-59/10 * * * *"
service name=odd job=400 cron=10 crontab="5-59/10 * * * *"
upgrade at=0
expect upgrade=done outdated=0 launches=1 journal="it leaves after the run of" noJournal="was stopped"
end at=1500
