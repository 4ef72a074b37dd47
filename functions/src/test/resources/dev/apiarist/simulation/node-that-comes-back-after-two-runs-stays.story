# Seed 110: a plan chooses a node during each run, and the check after the run gives it back. That must not repeat for ever.
cluster seed=110 managers=1 consolidateAfter=60 lostEvents=100 staleReads=20 measured relieve lostReports=30 lostWakes=0
group name=g0 min=2 boot=150
group name=g1 min=2 sizes headroom=2 boot=150
service name=s0 replicas=9 cpu=1500 memory=2500 startFirst start=100
service name=s1 replicas=9 cpu=100 memory=512 start=100
service name=s2 replicas=3 startFirst rollback start=15 stop=40
service name=s3 cpu=1500 memory=512 perNode=1 start=45
service name=s4 replicas=2 cpu=500 memory=512 startFirst rollback start=100 stop=10
service name=s5 replicas=4 cpu=250 memory=1024 group=g1 start=45
service name=agent global cpu=100 memory=128
lose-answer at=625 write=2
lose-answer at=780 write=2
crash-task at=819 service=s4
crash-task at=1023 service=s3
lose-answer at=1188 write=0
partition at=1200 node=2 for=900
scale at=1429 service=s5 to=3
scale at=1699 service=s1 to=3
service name=u1 local node=11 pin=label
service name=nightly cron=2 job=900 cpu=1500 memory=512 group=g0 endless
service name=h0 useCpu=50 useMemory=100 group=g0 local start=15
use at=243 service=h0 cpu=500
service name=h1 useCpu=50 useMemory=100 group=g0 rollback start=100
use at=243 service=h1 memory=1800
service name=h2 useCpu=50 useMemory=100 group=g0 startFirst
use at=243 service=h2 cpu=800
service name=h3 useCpu=50 useMemory=100 group=g0 replicas=4 startFirst start=15
use at=243 service=h3 cpu=800
use at=592 service=h3 cpu=50 memory=100
terminate at=243 when=paused after=24 node=7
lose-answer at=243 when=paused after=13 write=4
service name=ingress_router replicas=2 startFirst
service name=shop_sleeper sleepAfter=600 replicas=1 cpu=500 memory=256 start=45
call at=875 service=shop_sleeper
old-router at=1045 for=900
call at=1487 service=shop_sleeper
bad-release at=1487 service=shop_sleeper for=300
call at=1990 service=shop_sleeper stream for=900
call at=2043 service=shop_sleeper for=60
call at=2228 service=shop_sleeper stream for=900
old-router at=2308 for=100
call at=3584 service=shop_sleeper for=400
release service=ingress_router at=3637
expect at=9000 once="in two attempts"
end at=9000
