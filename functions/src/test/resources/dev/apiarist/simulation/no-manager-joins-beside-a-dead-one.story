# With a fourth member that never takes part, two of three managers would be no quorum.
cluster
group name=web
hang at=0
managers at=0 to=5
expect managers=5
