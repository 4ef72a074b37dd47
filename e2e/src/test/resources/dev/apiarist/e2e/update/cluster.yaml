cluster: small
managers: {count: 1}
groups:
  web: {min: 1, max: 2}
  edge: {min: 2, max: 3}
  data: {min: 1, max: 2, zone: 1}
  tools: {min: 2, max: 3}
ingress: {group: edge, ports: [80]}
storage: {volumes: true}
timeouts: {watch: 5s}
