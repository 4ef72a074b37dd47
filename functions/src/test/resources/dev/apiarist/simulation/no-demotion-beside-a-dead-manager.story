# A manager must go while another one hangs. It is demoted only after the dead one.
cluster managers=5
group name=web
hang at=0
terminate-manager at=60 node=1
expect managers=5
