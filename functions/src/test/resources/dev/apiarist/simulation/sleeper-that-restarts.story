# Its server exits with 0 every 25 minutes, so no task runs for the 30 minutes of sleepAfter.
cluster seed=1 managers=1 consolidateAfter=60
group name=edge min=1
group name=web
service name=ingress_router replicas=2 group=edge
service name=shop_app sleepAfter=1800 cpu=500 memory=256 group=web completes=1500
expect at=5400 group=web nodes=0 once="it falls asleep"
end at=5401
