# A release moves the only task off a paused node that waits for its successor. That task is watched too.
cluster seed=1 managers=1
foreign workers=2
group name=web
service name=app start=15
service name=other
takeover at=0
bad-release at=0 service=app for=900 when=paused after=18
expect foreign=2 takeover=stopped
