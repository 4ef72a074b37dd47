# The controller is killed twice while the second manager joins. Its launch hook outlasts that.
cluster seed=2558536
group name=g1
kill at=327 when=surge
managers at=370 to=2 when=paused
managers at=0 to=1
kill at=448 when=paused
