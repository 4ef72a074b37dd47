# No manager can be demoted while others hang. The takeover goes on after their repair.
cluster seed=2598178 managers=5
foreign managers=2
group name=g0
service name=s1 group=g0
takeover at=0
hang at=0
terminate-manager at=0
terminate-manager at=0
hang at=0 node=8
