# A task that the drain has restarted fills the node on which a pending task would fit. It may go
# with its surge, so no node is bought yet.
cluster seed=2684436 slowCalls=10 lostEvents=20 lateEvents=60 staleReads=100 hookAfterAbandon
group name=g0 max=8 type=4x8
group name=data zonal min=3 sizes boot=280
service name=s0 replicas=6 cpu=500 memory=2500 port=443 reschedule
service name=s1 replicas=2 cpu=1000 memory=128 group=g0 startFirst rollback start=15 stop=10
service name=s2 replicas=9 cpu=500 memory=512 perNode=1 start=45 stop=10
service name=s3 block cpu=500 memory=512 stop=10
zone-loss at=36 zone=0 for=1200
zone-loss at=200 zone=1 for=1200
zone-loss at=430 zone=2 for=1200
scale at=486 service=s3 to=5
scale at=497 service=s1 to=8
scale at=610 service=s0 to=5
zone-loss at=922 zone=0 for=120 when=surge after=10
zone-loss at=1049 zone=0 for=1200
zone-loss at=1265 zone=2 for=120
scale at=1388 service=s2 to=6 when=leaving after=3
zone-loss at=1657 zone=0 for=1200 when=launching after=7
zone-loss at=1677 zone=1 for=1200 when=leaving after=22
