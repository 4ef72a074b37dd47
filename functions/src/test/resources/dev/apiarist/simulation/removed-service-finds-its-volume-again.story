# The service has a new ID. Its node stays for it beyond the usual ten minutes, and it is pinned again.
cluster seed=1 managers=1
group name=web min=1 max=3
service name=app replicas=1 cpu=1500 protect
service name=db replicas=1 cpu=1500 local
remove-service at=0 service=db
create-service at=2400 service=db
expect at=2700 service=db running=1 launches=0 terminations=0
end at=2700
