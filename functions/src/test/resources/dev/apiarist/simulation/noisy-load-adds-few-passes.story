# Three services stay near their targets for a day. Without any wake, the story has 1,486 passes.
# Noise may add 5 % of the 1,440 passes of a day.
cluster seed=1 measured
group name=web min=3 max=3
service name=one replicas=1 cpu=500 scaleBy=cpu min=1 max=12 load=1 noise=15
service name=few replicas=3 cpu=250 scaleBy=cpu min=1 max=12 load=3 noise=15
service name=many replicas=8 cpu=250 scaleBy=cpu min=1 max=12 load=8 noise=15
expect at=86400 passes=..1558
end at=86400
