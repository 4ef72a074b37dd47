# A replicated store runs as a global service in its own group, with a named volume on each of three nodes.
cluster seed=1 autoUpgrade
group name=data min=3 max=3
service name=store global local group=data cpu=500
new-image at=600
expect at=7200 terminations=0 outdated=3
end at=7200
