# Of two nodes that were cut off, only the spare one returns. It gets the volume after a short wait.
cluster seed=1
group name=data zonal min=2 max=2
service name=db block cpu=500 memory=512
partition at=0 node=4 for=240
partition at=30 node=3 for=600
expect at=300 noJournal="by force"
expect at=380 service=db running=1 journal="by force"
