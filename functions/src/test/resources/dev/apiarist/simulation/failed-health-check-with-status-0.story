# Elsewhere the task fails its health check, and stops gracefully.
cluster managers=1
group name=web min=1
service name=app
only-here at=0 service=app exits=40 gracefully
upgrade at=0
expect service=app running=1 journal="status 0"
