# Nobody waits for the command any more. It keeps its node until its time limit.
cluster managers=1 seed=1
group name=web min=1
service name=command job=999999 runUntil=900
upgrade at=0
expect at=880 service=command running=1 upgrade=running terminations=0
expect service=command running=0 upgrade=done outdated=0 once="is stopped at its time limit"
end at=1800
