# Files with the label apiarist.disposable, and those of an agent, end with their node.
cluster seed=1 managers=1 autoUpgrade
group name=web min=1 max=3
service name=cache local disposable cpu=250
service name=thumbnails bind disposable cpu=250
service name=proxy global local disposable group=web
service name=agent global local
new-image at=0
expect service=cache running=1 terminations=1 outdated=0 disks=0
