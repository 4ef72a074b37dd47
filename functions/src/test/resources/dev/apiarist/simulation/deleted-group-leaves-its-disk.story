# Plain `cdk deploy` removes the group of a database. CloudFormation must go on, so the node leaves.
cluster seed=1
group name=web min=1 max=3
group name=data min=1 max=2
service name=db replicas=1 cpu=500 local group=data
remove-group at=600 group=data
expect at=1800 service=db running=0 terminations=1 launches=0 disks=1
end at=1800
