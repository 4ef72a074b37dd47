# No task of app can go to the full node of db, so that node stays active.
cluster seed=1 measured
group name=web min=1 max=6
group name=db min=1 max=1
service name=hog group=db cpu=100 memory=128 useCpu=1950 useMemory=100
service name=big group=web replicas=4 cpu=1500 memory=128 useCpu=50 useMemory=100
service name=app group=web replicas=0 cpu=100 memory=128 useCpu=50 useMemory=100
scale at=0 service=app to=4
remove-service at=120 service=big
expect group=web nodes=2 noJournal="it is paused while"
