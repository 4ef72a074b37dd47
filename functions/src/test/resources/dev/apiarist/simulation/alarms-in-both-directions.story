# An alarm for fewer nodes waits while an alert asks for more, although that repeats three times less often.
cluster seed=1 managers=1
group name=web min=1 max=3 advise
service name=app replicas=1 cpu=500
alert at=0 group=web by=1 for=7200
alarm at=10 group=web by=-1
expect at=7200 group=web nodes=3 terminations=0 journal="because alert web-up has asked for more"
expect group=web nodes=1
