# A scale-down makes Swarm delete a stopping task, whose grace period is only 40 seconds.
cluster managers=1
group name=web min=2
service name=app replicas=4 stop=40
terminate at=0
scale at=0 service=app to=2 when=drained after=10
