# The drain takes one attempt, and the other node rejects the last. Swarm never restarts the slot.
cluster managers=1
group name=web min=1
service name=db maxAttempts=2 window=120
only-here at=0 service=db
upgrade at=0
expect service=db running=1 once="it comes back" journal="an update starts it again"
