# The tasks of s2 fail all day, and free their room each time. The surge of s3 does not wait long for that to end.
cluster seed=2601296
group name=g0 sizes
group name=g1 min=2
service name=s2 cpu=250 memory=2500 crashes=40
service name=s3 replicas=8 cpu=1000 memory=1024
service name=agent global cpu=100
availability at=0 when=paused
