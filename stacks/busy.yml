# A service of the demo that reserves nothing, and whose two tasks need more CPU than one node of the group busy has.
# The demo adds that group. Its tag local-cpu-share leaves a node's containers 0.1 CPUs.
version: "3.8"

services:
  loop:
    image: ${REGISTRY}/whoami:1
    entrypoint: [sh, -c, "trap exit TERM; while :; do :; done"]
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      resources:
        limits:
          cpus: "0.06"
      placement:
        constraints:
          - node.labels.apiarist.group == busy
