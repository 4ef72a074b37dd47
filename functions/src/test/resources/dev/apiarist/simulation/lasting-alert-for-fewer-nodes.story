# An alert keeps asking for fewer nodes. The database's only node stays, because its task fits nowhere else.
cluster seed=1
group name=data min=0 max=2 zonal
service name=db replicas=1 cpu=500 block
alert at=300 group=data by=-1 for=7200
expect at=7500 service=db minutesShort=..2 terminations=0
