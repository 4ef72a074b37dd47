# Between its runs a job reserves nothing. A removal must not fill the only node on which it can run.
cluster seed=920099
group name=g1 boot=20
service name=s0 replicas=3 cpu=500 memory=2500 port=443
service name=s1 replicas=2 cpu=1500
service name=s3 replicas=2 cpu=1000 port=80
scale at=0 service=s3 to=0
service name=nightly cron=30 job=90 cpu=250 local
