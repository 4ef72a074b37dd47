# Its service stays until its time limit, without an alarm. A new leader does not repeat it.
cluster seed=1
group name=web min=1
service name=command job=999999 runUntil=900
crash-task at=0 service=command
leader at=100
expect at=60 noDoctor="command:"
expect at=880 service=command running=0 alarms=0 noDoctor="command:" noJournal="its time is over"
expect once="its one-off command has ended"
end at=1000
