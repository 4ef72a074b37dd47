cluster managers=1
group name=web min=1
service name=app protect
upgrade at=0
expect outdated=1
