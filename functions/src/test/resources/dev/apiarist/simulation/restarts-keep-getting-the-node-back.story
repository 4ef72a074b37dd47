# While a node leaves, a service whose tasks keep ending lacks room. Apiarist must not try again every few minutes.
cluster seed=2510036 measured
group name=g0
service name=idle cpu=1000
service name=small cpu=250
service name=batch replicas=5 cpu=1000 completes=40
scale at=0 service=idle to=0
service name=busy replicas=3 useCpu=700
expect journal="batch would lack room in two attempts"
