# `docker stack rm` keeps named volumes, so users expect their data to stay.
cluster seed=1 managers=1
group name=web min=1 max=3
service name=app replicas=1 cpu=1500 protect
service name=db replicas=1 cpu=1500 local
remove-service at=600 service=db
expect at=86900 terminations=0
expect at=88800 terminations=1 disks=1
end at=88800
