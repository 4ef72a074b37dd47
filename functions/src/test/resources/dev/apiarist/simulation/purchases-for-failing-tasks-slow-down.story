# From seed 6500664: tasks that fail on every node get ever fewer new nodes.
cluster seed=6500668 consolidateAfter=180 slowCalls=1
group name=g0 min=1 sizes
service name=s0 replicas=2 cpu=100 memory=2500 stop=40
service name=s1 group=g0 reschedule startFirst
service name=s2 replicas=2 cpu=500 memory=128 start=45
service name=s3 replicas=9 cpu=250 memory=1024 port=443 reschedule startFirst
service name=s4 replicas=2 cpu=250 memory=2500 reschedule
service name=s5 job=2400 replicas=1 cpu=1000 memory=512
service name=agent global cpu=100 memory=512
cannot-start at=14 service=s4
cannot-start at=42 service=s4 for=1800
only-here at=98 service=s2 for=1800
cannot-start at=129 service=s5
scale at=199 service=s4 to=12
only-here at=212 service=s4 for=1800
only-here at=313 service=s0 exits=40 for=1800
scale at=366 service=s3 to=2
only-here at=405 service=s0 exits=40 gracefully for=3600
only-here at=410 service=s4 exits=15 for=3600
scale at=468 service=s2 to=3
only-here at=486 service=s4
cannot-start at=537 service=s0
service name=u3
only-here at=547 service=u3
service name=u2 replicas=7
service name=u1 global local node=10 pin=label
service name=auto scaleBy=metric load=2 min=0 max=12 cpu=500 memory=128 start=15
load at=198 service=auto to=0
bad-release at=802 service=auto for=300
bad-release at=1166 service=auto
expect at=18000 launches=..8
end at=18000
