# A node has come back in a scale-down. An automatic upgrade does not try to move its service again.
cluster seed=2594693 autoUpgrade
group name=g0
service name=s0
service name=auto scaleBy=schedule load=7 min=2 cpu=1000
bad-release at=925 service=auto for=300
pause at=1454 for=2400
only-here at=2488 service=s0 for=3600 when=launching
new-image at=5375
expect upgrade=stopped once="it comes back"
