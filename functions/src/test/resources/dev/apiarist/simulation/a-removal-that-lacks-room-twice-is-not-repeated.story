# The plan's orders miss the one in which s1 and s4 take the only room for s3. The check after the surge finds it each time.
cluster seed=2073403 consolidateAfter=180 slowCalls=10 lateEvents=60 hookAfterAbandon
group name=g0 min=3 max=5 sizes
group name=g1 min=2
group name=data zonal type=4x8 boot=280
service name=s0 replicas=2 cpu=500 memory=2500 reschedule start=45
service name=s1 replicas=9 cpu=1000 memory=2500 start=15
service name=s2 cpu=500 memory=2500 perNode=1 reschedule start=15
service name=s3 replicas=2 cpu=250 memory=1024 port=80 reschedule
service name=s4 block cpu=500 memory=512 replicas=3 stop=10
scale at=72 service=s0 to=2
scale at=945 service=s1 to=3 when=surge after=18
rollback at=2036 service=s1 when=paused after=12
upgrade at=2167
scale at=2816 service=s3 to=12
throttle at=3337 share=5 for=30 when=launching after=27
scale at=3755 service=s2 to=8 when=paused after=13
upgrade at=4887 when=surge after=26
scale at=6825 service=s4 to=12 when=launching after=14
