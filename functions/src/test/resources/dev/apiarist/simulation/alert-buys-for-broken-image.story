# The image never starts, so `@replicas_less_than` fires for good. No task lacks room, so no node is bought.
cluster seed=1
group name=web min=2 max=20
service name=app replicas=2 cpu=250
cannot-start at=300 service=app
crash-task at=310 service=app
alert at=700 group=web by=1 for=7200 about=app
expect at=7200 launches=0
end at=7200
