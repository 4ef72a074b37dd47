# The controller cannot see the first change, so the move has not ended when the second one scales
# the service to exactly its tasks. The number of its user wins.
cluster seed=1
group name=web min=2
service name=app replicas=2 cpu=250 start=100
terminate at=0
lose-table at=20 for=200
scale at=30 service=app to=2
scale at=150 service=app to=3
expect service=app running=3
