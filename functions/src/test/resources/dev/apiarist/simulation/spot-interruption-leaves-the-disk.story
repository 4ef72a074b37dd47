# The database does not start empty on the next node. It waits for its user.
cluster seed=1 managers=1
group name=web min=1 max=2 spot
service name=db cpu=500 local
spot at=0
expect at=2400 service=db running=0 terminations=1 disks=1 alarms=1.. about=db
end at=2400
