# `docker service scale` keeps the pin, with which only one replica would have room.
cluster seed=1 managers=1
group name=web min=1 max=3
service name=store cpu=1500 local
scale at=0 service=store to=3
expect at=900 service=store running=3 spread=3
end at=900
