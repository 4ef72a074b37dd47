# The user scales a service to the number of its surge. That number wins.
cluster seed=1
group name=web min=3
service name=app replicas=6 start=45
terminate at=0
scale at=0 service=app to=8 when=surge after=10
expect service=app running=8
