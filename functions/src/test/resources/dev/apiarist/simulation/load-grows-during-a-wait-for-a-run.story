# When the run ends, the other node no longer has room for app.
cluster seed=1 managers=1 measured consolidateAfter=60
group name=web min=1 priority=10
group name=spare min=1
service name=shop cpu=100 memory=64 useCpu=100 group=web
service name=front cpu=100 memory=64 group=web
service name=back cpu=100 memory=64 group=web
service name=app replicas=0 cpu=100 memory=64 useCpu=600
service name=report job=1200 cron=59 cpu=100 memory=64
scale at=-600 service=app to=1
bounds at=100 group=spare min=0 max=3
use at=600 service=shop cpu=1400
expect terminations=0 service=app fewest=1 journal="it comes back: its tasks would fill"
end at=1500
