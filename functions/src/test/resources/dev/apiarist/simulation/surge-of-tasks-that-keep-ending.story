# The tasks of a service keep ending, at different times, so they never all run at once.
# Its surge ends all the same: no task would run for long.
cluster seed=1
group name=web min=8
service name=app replicas=1 cpu=250 memory=1024 start=45 completes=40
scale at=15 service=app to=2
scale at=40 service=app to=3
scale at=70 service=app to=4
scale at=100 service=app to=5
terminate at=200 node=0
terminate at=200 node=1
terminate at=200 node=2
