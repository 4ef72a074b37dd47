# Crashes in another group free no room for a surge's pending tasks, so the surge ends at once.
cluster seed=28 managers=1
group name=web type=4x16 max=2
group name=other
service name=app replicas=4 cpu=1500 memory=128 start=15 group=web
service name=crasher replicas=2 cpu=500 memory=128 start=25 crashes=40 group=other
terminate at=0
shortage at=0 group=web for=900
expect noJournal="the additional tasks stay for now"
