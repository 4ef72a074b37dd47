# Swarm puts each run on an empty node, which stays unneeded all the same.
cluster managers=1 seed=1
group name=web min=1 max=8
service name=app replicas=12 cpu=900
service name=job1 job=20 cron=5 endless cpu=10
service name=job2 job=20 cron=5 endless cpu=10
service name=job3 job=20 cron=5 endless cpu=10
scale at=60 service=app to=2
expect at=2000 group=web nodes=2 launches=0 noJournal="was stopped"
end at=2000
