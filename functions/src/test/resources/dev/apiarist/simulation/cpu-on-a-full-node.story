# A neighbour fills the only node. The tasks get less CPU, which is no sign of less load.
cluster seed=1
group name=web min=1 max=1
service name=app scaleBy=cpu min=1 max=8 load=4 replicas=4 cpu=250 memory=128
service name=neighbour
use at=0 service=neighbour cpu=8000
expect service=app running=4 fewest=4
