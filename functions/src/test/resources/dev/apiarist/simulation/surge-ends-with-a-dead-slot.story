# The additional task has used up its attempts, and Swarm removes its slot before a running one.
cluster managers=1
group name=web min=3
service name=app replicas=2 maxAttempts=2 window=120
only-here at=0 service=app
upgrade at=0
