# The drain waits for the end of the run.
cluster managers=1
group name=web min=1
service name=report completes=600 restartDelay=600
upgrade at=0
expect upgrade=done journal="it leaves after the run of report"
