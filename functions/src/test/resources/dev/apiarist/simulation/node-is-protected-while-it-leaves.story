cluster managers=1
group name=web min=1
service name=app replicas=2
upgrade at=0
protect at=0 when=surge
expect outdated=1 journal="it comes back"
