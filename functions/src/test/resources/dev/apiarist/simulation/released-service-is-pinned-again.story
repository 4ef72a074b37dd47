# `docker stack deploy` removes the pin. The task of the new version gets it back.
cluster seed=1 managers=1
group name=web min=1 max=2
service name=db cpu=500 local
deploy at=0 service=db
release at=0 service=db
terminate at=300
expect at=1200 service=db running=0
end at=1200
