# An empty volume would hide the loss, also when the controller's notes are gone.
cluster managers=1
group name=data min=1 zonal
service name=db block
lose-volume at=0 service=db
amnesia at=0
expect at=600 service=db running=0 journal="is deleted or has lost its tags"
remove-service at=601 service=db
