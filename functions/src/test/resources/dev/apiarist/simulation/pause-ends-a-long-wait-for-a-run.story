# The run ends during the pause. No task moves then.
cluster seed=1 managers=1
group name=web min=1
service name=app
service name=report job=1200 cron=59
upgrade at=60
pause at=1000 for=600
expect at=1590 paused=0 service=app fewest=1 journal="it comes back: its removal"
expect upgrade=done outdated=0
end at=2100
