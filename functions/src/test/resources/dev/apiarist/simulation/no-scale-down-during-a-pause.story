cluster managers=1
group name=web min=1
service name=app scaleBy=queue load=4
pause at=0 for=900
load at=60 service=app to=1
expect at=850 service=app running=4
expect service=app running=1
