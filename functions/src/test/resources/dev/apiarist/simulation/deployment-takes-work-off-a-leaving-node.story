# A deployment lowers the replicas just after the pause. So a node leaves without a move, while the last replica restarts.
cluster seed=2 slowCalls=10 managers=1
group name=web min=3
service name=app replicas=3 start=45
upgrade at=0 atOnce=3
deploy at=150 service=app to=1 when=paused after=1
expect service=app running=1
