# With `order: start-first`, its owner allows two tasks at once. So an automatic upgrade leaves no gap.
cluster seed=1 autoUpgrade
group name=web min=1 max=3
service name=app replicas=1 cpu=500 startFirst start=30
new-image at=600
expect at=5400 service=app fewest=1 outdated=0
end at=5400
