# Three replicas have a named volume each. Apiarist lowers the replicas by their labels.
cluster seed=1 managers=1
group name=web min=1 max=4
service name=store replicas=3 cpu=1500 local scaleBy=queue min=1 max=3 load=3
load at=600 service=store to=1
expect at=87000 service=store running=1 terminations=0
expect at=90000 service=store running=1 terminations=2 disks=2
end at=90000
