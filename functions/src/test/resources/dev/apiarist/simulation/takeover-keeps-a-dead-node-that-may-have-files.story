# A task with a writable bind mount is assigned to a node that has just been cut off. Swarm cannot
# know whether it has started, so the takeover leaves that node alone. With its bounds, it has no pin.
cluster seed=2583809 managers=5
foreign workers=1
group name=g1 min=3
group name=data min=2
service name=s0 group=g1
service name=s1 replicas=2
service name=u1 bind scaleBy=queue min=1 max=2 load=1
scale at=0 service=s0 to=2
zone-loss at=0 for=1200 when=paused
terminate at=0 node=2
takeover at=284
expect foreign=1 journal="may keep files there"
