# No other node can pull the images. The node that an alarm has chosen comes back, as that of a plan does.
cluster seed=1 managers=1
group name=web min=1 max=4
service name=a cpu=500 memory=256 reschedule
service name=fill cpu=1400
service name=b cpu=300 memory=256 reschedule
remove-service at=0 service=fill
no-registry at=0
alarm at=30 group=web by=-1
expect at=5000 service=a running=1
expect at=5000 service=b running=1
end at=5000
