# A database writes to a folder of its node.
cluster seed=1 autoUpgrade
group name=web min=1 max=3
service name=db replicas=1 cpu=500 bind
new-image at=600
expect at=7200 terminations=0 outdated=1
end at=7200
