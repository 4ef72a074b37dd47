# The run fits nowhere else, so its node is not removed and bought again.
cluster managers=1 seed=1
group name=web min=1
service name=app cpu=1500 memory=256
service name=job job=20 cron=5 endless cpu=1500 memory=256
expect group=web nodes=2 noJournal="it is chosen"
end at=600
