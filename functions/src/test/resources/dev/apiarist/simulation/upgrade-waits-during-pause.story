# The node whose tasks are moving leaves. The next waits for two hours, and the window does not matter.
cluster seed=1 managers=1 closedAt=0 closedFor=9000
group name=web min=2
service name=app replicas=2
upgrade at=0
pause at=0 when=surge for=7200
expect at=7000 outdated=1 terminations=1 launches=1 upgrade=running
expect at=8900 outdated=0 upgrade=done journal="the pause has ended"
expect service=app fewest=2
