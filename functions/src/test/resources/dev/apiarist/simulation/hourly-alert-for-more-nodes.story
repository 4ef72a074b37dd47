# An alert fires for ten minutes in each hour. These are separate peaks, so the group shrinks in between.
cluster seed=1 managers=1
group name=web min=1 max=6
service name=app replicas=1 cpu=500
alert at=0 group=web by=1 for=600 times=8 every=3600
expect at=28000 group=web nodes=..2
end at=28000
