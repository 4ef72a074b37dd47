# The upgrade's additional manager is no reason to keep the last foreign manager.
cluster seed=1 managers=3
foreign managers=1
group name=web min=1
service name=app replicas=4
takeover at=0 when=launching after=5
upgrade at=0
expect foreign=0 managers=3 takeover=done
