# In an adopted swarm too, the node of an instance that died while it joined is removed.
cluster seed=1
foreign workers=1
group name=web
request-nodes at=0 group=web by=1
crash at=1 when=launching after=84 node=1
