# An operator keeps a large empty node, so its zone has two. The empty node of another zone still leaves.
cluster seed=1 managers=1 ingress=web
group name=web min=1 type=2x8 sizes
service name=app replicas=9 cpu=1000 memory=2500
scale at=0 service=app to=0
availability at=0 when=paused after=5
expect group=web types=2x8,4x16
