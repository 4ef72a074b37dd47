# AWS throttles all calls until the launch has timed out. The manager joins just as a pass gives up on it.
cluster seed=2599705 managers=1
group name=g0
upgrade at=0
throttle at=0 for=700 when=launching after=22
