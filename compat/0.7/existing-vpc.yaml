cluster: guest
swarm:
  join: [10.1.0.10, 10.1.1.10]
  securityGroups: [sg-0123456789abcdef0]
  dataPort: 4790
network:
  vpcId: vpc-0123456789abcdef0
  zones: [eu-west-1a, eu-west-1b]
  newSubnets: 10.1.128.0/20
  publicSubnets: [subnet-0cccccccccccccccc, subnet-0dddddddddddddddd]
ingress:
  group: web
  domain: guest.example.com
  certificate: arn:aws:acm:eu-west-1:123456789012:certificate/01234567-89ab-cdef-0123-456789abcdef
managers: {count: 2}
groups:
  web: {min: 1, max: 2}
  db: {max: 1, zone: eu-west-1a}
image: {from: ami-0123456789abcdef0, rootDevice: /dev/sda1}
metrics: {usage: false}
