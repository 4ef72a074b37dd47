# With only the first reason, the user would need an upgrade to learn each of the others.
cluster seed=1 managers=1
group name=web min=1 max=1
service name=db local
service name=billing pin
upgrade at=10
expect journal="must stay: db" upgrade=done outdated=1
expect journal="must stay: billing"
