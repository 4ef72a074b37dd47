# A database has a named volume and no constraint. Its node is cut off for five minutes.
# On the other node, its volume would be empty.
cluster seed=1
group name=web min=2 max=2
service name=db replicas=1 cpu=500 local
partition at=600 node=3 for=300
expect at=800 service=db running=0
expect at=1000 service=db running=1 terminations=0
end at=1800
