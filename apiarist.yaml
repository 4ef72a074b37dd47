# yaml-language-server: $schema=apiarist.schema.json
# The cluster that `./apiarist deploy` creates on AWS and `./apiarist up` creates on this machine.
# Every key, with its type, default and range: docs/configuration.md
cluster: demo

managers:
  count: 3

groups:
  web:
    min: 1
    max: 4
    sizes: any   # launch the cheapest instance types that fit the tasks, and replace nodes with cheaper ones
    maxDollarsPerMonth: 400   # the most that this group's nodes may cost
  front:
    min: 0
    max: 2
    tags:
      docker.role: front-end
      example.db.host: db.internal

# A load balancer from the internet to ports 80 and 443 of the services. It costs about $30 a month.
ingress:
  group: web

capacity:
  # Remove unneeded nodes, which is the default. With advise, Apiarist only reports such nodes.
  scaleDown: on
  # Restart tasks of overloaded nodes on other nodes, and add nodes for them. By default Apiarist only advises this.
  relieve: on

# Where the cluster's alarms go. On AWS, a new cluster needs a target, or notify: none.
# notify:
#   email: you@example.com

# Instance tags that become environment variables on the node (/etc/apiarist/node.env).
# Without a default every group, the managers' too, would need the tag.
environment:
  example.db.host:
    name: DB_HOST
    default: localhost
