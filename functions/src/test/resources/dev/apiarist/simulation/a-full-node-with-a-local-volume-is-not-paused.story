# If hog's node were paused, Swarm would restart hog elsewhere, on an empty volume. A deployment has removed its pin.
cluster seed=1 measured
group name=g0 min=1 max=6
service name=hog local cpu=1000 memory=128 useCpu=1950 useMemory=100
service name=big replicas=4 cpu=1500 memory=128 useCpu=50 useMemory=100
service name=web replicas=0 cpu=100 memory=128 useCpu=50 useMemory=100
scale at=0 service=web to=4
deploy at=60 service=hog
remove-service at=120 service=big
remove-service at=1200 service=hog
expect at=1190 noJournal="it is paused while"
