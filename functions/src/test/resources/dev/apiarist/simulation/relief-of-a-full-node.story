# The tasks need five nodes, which their node hides. A single replica moves only once an hour,
# so each must go to a node that has room for its real need, within capacity.maxUse.
cluster measured relieve
group name=web min=1 max=20 boot=150
service name=s0 useCpu=900 useMemory=100
service name=s1 useCpu=700 useMemory=100
service name=s2 useCpu=600 useMemory=100
service name=s3 useCpu=500 useMemory=100
service name=s4 useCpu=900 useMemory=100
service name=s5 useCpu=700 useMemory=100
service name=s6 useCpu=600 useMemory=100
service name=s7 useCpu=500 useMemory=100
service name=s8 useCpu=900 useMemory=100
service name=s9 useCpu=700 useMemory=100
service name=s10 useCpu=600 useMemory=100
service name=s11 useCpu=500 useMemory=100
service name=s12 useCpu=900 useMemory=100
service name=s13 useCpu=700 useMemory=100
expect at=0 group=web nodes=9 hot=0 restarts=11
