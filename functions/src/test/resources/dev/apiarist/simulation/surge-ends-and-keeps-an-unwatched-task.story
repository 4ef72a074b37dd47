# The end of a surge stops the task that has passed, and keeps one that will exit. The node must wait for that one.
cluster seed=2536530
group name=data min=3
service name=s0
service name=s3 replicas=3 stop=40
service name=s4 replicas=2
upgrade at=2303 when=launching after=30
only-here at=4711 service=s4 exits=40 for=3600
