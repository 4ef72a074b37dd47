# At the end of the pause, Swarm would replace the router that works with one of the broken release.
cluster seed=1 measured
group name=g0 min=1 max=6
service name=hog cpu=1950 memory=128 useCpu=1950 useMemory=100
service name=proxy global group=g0 useCpu=10 useMemory=10
service name=big replicas=4 cpu=1500 memory=128 useCpu=50 useMemory=100
service name=web replicas=0 cpu=100 memory=128 useCpu=50 useMemory=100
scale at=0 service=web to=4
release at=60 service=hog cpu=1000
remove-service at=120 service=big
bad-release at=400 service=proxy for=1500
expect at=1800 noJournal="it is paused while"
