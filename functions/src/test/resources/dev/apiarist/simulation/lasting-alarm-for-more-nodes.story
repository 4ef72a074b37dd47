# An upgrade and a repair go on while an alarm keeps the group at its maximum. Plans shrink it when the alarm has ended.
cluster seed=1 managers=1
group name=web min=1 max=3
service name=app replicas=2 cpu=500 startFirst
alarm at=0 group=web by=1 for=9000
upgrade at=1200
expect at=4000 group=web nodes=3 upgrade=done outdated=0
hang at=4000
expect at=8900 group=web nodes=3 launches=6
expect group=web nodes=..2 once="although alarm web-up asked for more"
