# A task crashes on the paused node, and works on no other. The node comes back at once.
cluster seed=1 managers=1
group name=web min=1
service name=app
service name=report job=2000 cron=59
only-here at=0 service=app
upgrade at=60
crash-task at=900 service=app
expect at=890 paused=1
expect service=app running=1
end at=1300
