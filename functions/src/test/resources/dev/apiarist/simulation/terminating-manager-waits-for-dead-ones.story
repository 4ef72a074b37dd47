# A terminating manager must stay while others are unreachable. Two have failed together, so their
# group replaces them one at a time. That must not wait for the terminating manager.
cluster seed=1 managers=5
group name=web min=1
hang at=0 node=4
terminate-manager at=30 node=0
hang at=300 node=2
expect managers=5
