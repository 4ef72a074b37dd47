# Tasks need ten minutes to become healthy, with and without a surge. That is less than timeouts.drain, so the upgrade ends.
cluster seed=1
group name=web min=2
service name=shop replicas=2 cpu=500 start=600
service name=search cpu=500 start=600
upgrade at=0
expect upgrade=done noJournal="the time ran out"
expect service=shop fewest=2
