# The task fits only on its own node, which it gets back.
cluster seed=1 measured
group name=g0 min=1 max=6
service name=hog cpu=1950 memory=128 useCpu=1950 useMemory=100
service name=big replicas=4 cpu=1500 memory=128 useCpu=50 useMemory=100
service name=web replicas=0 cpu=100 memory=128 useCpu=50 useMemory=100
scale at=0 service=web to=4
remove-service at=120 service=big
crash-task at=130 service=hog when=paused after=5
expect at=790 service=hog running=1 journal="it is paused while"
expect launches=0
