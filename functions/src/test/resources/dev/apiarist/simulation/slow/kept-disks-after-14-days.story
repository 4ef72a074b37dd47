# Two nodes with data crash. The disk of the removed service goes after an alarm, and the one that db waits for stays.
cluster seed=1 managers=1
group name=web min=1 max=1
group name=other min=1 max=1
service name=db local group=web
service name=old local group=other
remove-service at=0 service=old
crash at=60 node=0
crash at=60 node=0
expect at=940000 disks=2 alarms=0 saying="will be deleted"
expect at=1209600 disks=2 alarms=1.. saying="will be deleted"
expect at=1212000 disks=1
end at=1212000
