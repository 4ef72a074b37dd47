cluster managers=1
group name=web min=3
service name=shop replicas=6 cpu=250
terminate at=0
expect service=shop running=6 fewest=6 journal="the drained tasks need no replacement"
