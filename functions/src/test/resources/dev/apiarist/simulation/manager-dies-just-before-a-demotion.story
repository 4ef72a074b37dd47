# On the way from five managers to one, a zone is lost a second before a demotion. Swarm still shows its manager as reachable.
cluster seed=2610130
group name=data zonal
service name=s1
managers at=0 to=5
managers at=871 to=1
zone-loss at=945 for=1200
zone-loss at=994 zone=1 for=1200 when=surge after=20
scale at=1743 service=s1 to=2
