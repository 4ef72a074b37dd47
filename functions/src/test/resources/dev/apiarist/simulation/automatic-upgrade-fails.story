# An image that does not boot is not tried again at once.
cluster seed=1 managers=1 autoUpgrade
group name=web min=1
service name=app
bad-boot at=0 group=web for=3000
new-image at=0
expect outdated=1 upgrade=stopped once="an upgrade starts"
