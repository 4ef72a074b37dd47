# Tasks move to a new node when the window opens, long after it has joined.
cluster seed=1 managers=1
group name=web min=1 closedAt=0 closedFor=9000
service name=app replicas=4 reschedule
bounds at=120 group=web min=2 max=4
expect at=8900 once="its move to new nodes waits for the window, Saturday 10:55 UTC" noJournal="to use the new node"
expect journal="to use the new node"
