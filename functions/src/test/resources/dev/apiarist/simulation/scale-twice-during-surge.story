# A user scales to 1 during a surge of 2+1, and later to 3. The label of the surge must be gone by then.
cluster seed=1 managers=1 ingress=web
group name=web min=2
service name=app replicas=2 cpu=500 memory=512 start=15
terminate at=0
scale at=0 service=app to=1 when=surge after=3
scale at=0 service=app to=3 when=surge after=12
expect service=app running=3
