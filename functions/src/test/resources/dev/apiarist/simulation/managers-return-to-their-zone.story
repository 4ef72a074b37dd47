# Two out-of-date managers share a zone after an outage. One of them leaves, not the new manager that balances the zones.
cluster seed=1 managers=3 balanceZones
group name=web
terminate-manager at=0 node=2
zone-loss at=1 zone=2 for=600
new-image at=500
expect managers=3 outdated=2
