# After failed pulls, a volume waits only until a node asks for it.
cluster seed=1 managers=1
group name=data zonal min=3 max=3
service name=db block replicas=1 perNode=1
no-registry at=0 for=120
scale at=1 service=db to=2
expect at=110 service=db running=1
expect at=160 service=db running=2
end at=160
