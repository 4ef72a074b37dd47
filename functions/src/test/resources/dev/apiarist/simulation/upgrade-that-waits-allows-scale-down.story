# An operator's upgrade waits for a repeating job of another group, and buys no node meanwhile.
cluster seed=1 managers=1
group name=web min=1 max=10
group name=jobs min=1 max=2
service name=web replicas=4 cpu=900 group=web
service name=backup completes=120 restartDelay=4800 group=jobs
upgrade at=0
scale at=1500 service=web to=1
expect at=2700 group=web nodes=1 upgrade=running
expect at=2700 group=jobs nodes=1
expect upgrade=done outdated=0
end at=4800
