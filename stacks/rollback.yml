# A service of the demo that runs on one node only, for a reason that no plan can see: it needs a file of its host, and
# exits after two seconds without it. To see its node leave and come back, in the local cloud:
#
# 1. In a shell without the local cloud's variables: docker exec CONTAINER touch /etc/licence
#    `apiarist status` names the containers of the group web.
# 2. In a shell with them: docker stack deploy -c stacks/rollback.yml rollback
# 3. Follow docs/local.md#rehearse-an-upgrade. New nodes lack the file, so the service stays on its old node.
version: "3.8"

services:
  licensed:
    image: ${REGISTRY}/whoami:1
    entrypoint: [sh, -c, "test -e /host/licence && exec /bin/whoami; sleep 2; exit 1"]
    volumes:
      - /etc:/host:ro
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      placement:
        constraints:
          - node.labels.apiarist.group == web
