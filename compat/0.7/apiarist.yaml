cluster: shop
defaultGroup: web
registryMirror: http://127.0.0.1:5001
registries: {registry.example.com:5000: insecure}
admins: ["arn:aws:iam::123456789012:role/admin"]
network: {cidr: 172.20.0.0/16, zones: 2, natGateways: 2, flowLogs: rejected, zonalShift: true}
ingress:
  group: front
  ports: [80, 443, 53/udp, 5353/tcp+udp]
  publish: 8000-8999
  from: [192.0.2.0/24, 198.51.100.0/24]
  domain: shop.example.com
  zone: Z0123456789ABC
  http2: true
managers:
  count: 5
  instanceType: t4g.medium
  availability: active
  diskSize: 40GiB
  sysctls: {vm.swappiness: 7}
  metadataHops: 2
  tags: {team: bees}
  targetGroups: ["arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/api/0123456789abcdef"]
  securityGroups: [sg-0123456789abcdef0]
  policies: ["arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"]
groups:
  front: {min: 2, max: 4, tags: {team: bees}}
  web:
    min: 1
    max: 10
    instanceTypes: [m7g.large, m6g.large]
    spot: 70%
    maxDollarsPerMonth: 900
    diskSize: 50GiB
    metadataHops: 2
    tags: {docker.role: front-end, team: bees}
    targetGroups: ["arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/web/0123456789abcdef"]
    securityGroups: [sg-0123456789abcdef1]
    policies: ["arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"]
    scaling: {pendingTasks: 2, reservedAbove: 80%, reservedBelow: 30%, upAfter: 3m, downAfter: 20m}
  batch:
    max: 20
    instanceType: c7g.large
    warm: 2
    memoryReserve: false
    sysctls: {vm.overcommit_memory: 1, kernel.sem: 250 32000 100 128}
    tags: {team: ants}
    capacity:
      scaleUp: on
      scaleDown: off
      consolidateAfter: 5m
      maxUnavailable: 3
      priority: -1
      windows: ["mon-fri 22:00-05:00 UTC"]
      headroom: {tasks: 2, cpus: 0.5, memory: 512MiB, constraints: ["node.labels.disk==ssd"]}
  cheap: {max: 10, sizes: any, tags: {team: bees}}
  large: {max: 2, instanceType: m7g.large, sizes: [m7g.xlarge, r7g.large], spot: 100%, tags: {team: ants}}
capacity:
  scaleUp: off
  scaleDown: on
  consolidateAfter: 30m
  maxUnavailable: 5
  releaseStuckTasks: off
  stuckAfter: 30s
  windows: ["sat 02:00-06:00 Europe/Berlin"]
  autoUpgrade: on
  maxUse: 70%
  relieve: on
  useInterval: 30s
  replaceFailingNodes: off
  returnToPreferred: on
image: {from: debian-13, docker: "28.5.2", pipeline: build}
labels: {prefixes: [docker., swarm.], stripPrefix: true}
environment:
  team: {name: TEAM}
  db.host: {name: DB_HOST, default: db}
timeouts: {join: 20m, drain: 1h30m, downGrace: 90s, watch: 2m}
functions: {architecture: x86_64, memory: 2GiB}
webhook:
  concurrency: 9
  requestsPerMinute: 60
  promoteHostAccess: true
  coolDown: 2m
  stabiliseUp: 1m
  stabiliseDown: 10m
  alarmRepeat: 1m
  pathPrefix: /scaler
  snsTopics: ["arn:aws:sns:eu-west-1:123456789012:alarms"]
rotate: {webhookToken: 3, keepPreviousToken: false, clientCertificate: 2}
services:
  min: 2
  max: 20
  upBy: 2
  downBy: 3
  minLabel: scale.min
  maxLabel: scale.max
  upByLabel: scale.up
  downByLabel: scale.down
  coolDown: 10s
  stabiliseUp: 20s
  stabiliseDown: 30s
  queues: [orders, mail.fifo]
  cloudWatch: true
metrics: {services: 50, engine: true, usage: true}
notify:
  alertmanager: https://alerts.example.com/alertmanager
  alertDuration: 1m
  slack: /team/slack-webhook
  topic: arn:aws:sns:eu-west-1:123456789012:ops
  eventBus: ops
  email: ops@example.com
  results: [failed, at-minimum]
  kinds: [scale-nodes, join, job, update]
storage: {efs: true, volumes: true}
logs: {retention: 90d, containers: cloudwatch}
roles:
  orders: {groups: [batch], policies: ["arn:aws:iam::aws:policy/AmazonSQSFullAccess"]}
  billing: {groups: [batch, front], arn: "arn:aws:iam::123456789012:role/billing"}
