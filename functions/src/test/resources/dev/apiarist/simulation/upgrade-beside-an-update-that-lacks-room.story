# Only the stuck tasks of the old version have room. The upgrade must not wait for them because the new version is pending too.
cluster seed=2505848 consolidateAfter=180 lostEvents=20 hookAfterAbandon closedAt=2088 closedFor=2400 autoUpgrade
group name=g0 min=2 sizes closedAt=855 closedFor=4200 ceiling=120
service name=s0 replicas=3 startFirst rollback start=100 stop=10
service name=s1 replicas=3 cpu=500 memory=128 group=g0 stop=10
service name=s2 replicas=2 startFirst start=15 stop=10
service name=s3 replicas=3 cpu=100 memory=1024 group=g0 perNode=1 local startFirst
service name=s4 replicas=2 cpu=100 memory=512 perNode=1 start=15
service name=s5 replicas=3 cpu=1000 memory=2500
service name=s6 job=300 replicas=2
service name=agent global cpu=100 memory=128
bounds at=1735 group=g0 min=0 max=6
bounds at=2345 group=g0 min=1 max=6
release at=2436 service=s3
scale at=2481 service=s0 to=8 when=surge after=23
release at=2494 service=s6 when=launching after=13
scale at=2519 service=s0 to=12
release at=3165 service=s3 cpu=1000 when=paused after=5
release at=3273 service=s4 cpu=500 when=surge after=27
release at=4384 service=s0
new-image at=-850
pause at=4199 for=120 when=paused after=18
resume at=5203
