# Swarm tries another node every few seconds. Volumes that followed would keep the controller running.
cluster seed=9300144 managers=1
group name=data zonal
service name=s1 block cpu=500
scale at=0 service=s1 to=9
no-registry at=0
