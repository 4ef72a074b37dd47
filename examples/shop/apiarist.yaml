# The cluster. `apiarist deploy` creates or updates it on AWS, and `apiarist up` runs it on this machine.
# The manual's page configuration.md lists every key.
cluster: "shop"
managers: {count: 3}          # one may fail

groups:
  web:                        # runs the application
    instanceType: t3.medium   # for amd64 images
    min: 2
    max: 6                    # apiarist.scaleMax in stack.yml fills these nodes, so raise both together
    maxDollarsPerMonth: 250   # Apiarist adds no node beyond this cost
  front:                      # runs the routers, so that scaling the application cuts no connection
    instanceType: t4g.small
    min: 2
    max: 3
  data:                       # runs the database
    instanceType: t3.medium
    zone: 1                   # a volume cannot leave its zone
    min: 2                    # with 2, the database need not wait for a new node after a failure
    max: 3
    capacity:
      windows: ["sun 02:00-05:00 UTC"]   # replacing its node is a short outage

ingress:                      # the load balancer
  group: front
  domain: "shop.example.com"
  zone: "Z0123456789ABC"
  http2: true

capacity:
  scaleDown: on               # removes unneeded and failing nodes
  relieve: on                 # moves tasks off overloaded nodes
  autoUpgrade: on             # replaces nodes after `apiarist deploy` has found a newer image, so deploy monthly

network:
  natGateways: 3              # with 1, the loss of its zone cuts all nodes off from AWS; each costs $37 a month
  zonalShift: true            # lets you stop launches in an impaired zone
  flowLogs: rejected          # logging all traffic is expensive

storage: {volumes: true}      # switching it on later would need new nodes
logs: {containers: cloudwatch}   # logs outlive their nodes
services: {queues: [shop-jobs, shop-staging-jobs]}   # their lengths scale the workers
roles:                        # `apiarist release` lets each role use its destination's queue
  shop-worker: {groups: [web]}
  shop-staging-worker: {groups: [web]}   # for staging in stack.yml; costs nothing
notify: {email: "ops@example.com"}   # gets the alarms, once you have opened the link in AWS's mail
