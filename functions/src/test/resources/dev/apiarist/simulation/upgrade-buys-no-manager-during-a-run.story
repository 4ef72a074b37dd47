# With two managers, the failure of either loses the quorum.
cluster seed=1 managers=1 activeManagers
group name=web
service name=report job=900 cron=59 onManagers
upgrade at=60
expect at=900 managers=1 upgrade=running noJournal="it gets new nodes"
expect managers=1 upgrade=done outdated=0 noJournal="was stopped"
end at=1400
