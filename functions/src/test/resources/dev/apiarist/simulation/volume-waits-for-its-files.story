# The task has ended, but its node still writes.
cluster managers=1
group name=data min=1 zonal
service name=db block flush=30
upgrade at=0
expect outdated=0 service=db running=1
