# All logs of the swarm in one place: VictoriaLogs, and Vector on every node, which reads them from the engine.
# ./apiarist logging deploys it, keeps its settings and sets CONFIG_VERSION. docs/monitoring.md#logs says more.
# docker stack deploy works too, but needs LOGS_PASSWORD, resets each other missing variable, and may move VictoriaLogs away from its data.
version: "3.8"

services:
  victorialogs:
    image: ${VICTORIALOGS_IMAGE:-victoriametrics/victoria-logs:v1.53.0}
    command:
      - -storageDataPath=/logs
      - -retentionPeriod=${LOGS_RETENTION:-30d}
      - -retention.maxDiskSpaceUsageBytes=${LOGS_DISK:-10GiB}
      - -envflag.enable
    # Swarm overlooks new ports if a task has started with other constraints (moby/swarmkit: IsTaskDirty). It notices this label.
    labels:
      ports: ${ENDPOINT_MODE:-vip} ${PORT_MODE:-ingress}
    environment:
      httpAuth_username: "${LOGS_USER:-apiarist}"
      httpAuth_password: "${LOGS_PASSWORD:?set a password, or run apiarist logging}"
    networks: [logging]
    ports:
      - target: 9428
        published: 9428
        mode: ${PORT_MODE:-ingress}
    volumes:
      - logs:/logs
    deploy:
      endpoint_mode: ${ENDPOINT_MODE:-vip}
      placement:
        constraints: ["${LOGGING_CONSTRAINT:-node.role == worker}", &pin "${VICTORIALOGS_PIN:-node.id!=unpinned}"]
      labels:
        # Apiarist points this constraint at the node with the volume, and lifts it when that node is gone.
        apiarist.dataPin: *pin

  vector:
    image: ${VECTOR_IMAGE:-timberio/vector:0.57.0-alpine}
    environment:
      LOGS_USER: "${LOGS_USER:-apiarist}"
      LOGS_PASSWORD: "${LOGS_PASSWORD:?set a password, or run apiarist logging}"
      NODE_NAME: "{{.Node.Hostname}}" # unknown in templates of configurations, which can read variables
      VECTOR_SERVICE: "{{.Service.Name}}"
    networks: [logging]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - /var/lib:/host/var/lib:ro # not /var/lib/docker, which an adopted node may lack
    configs:
      - source: vector
        target: /etc/vector/vector.yaml
      - source: earlier-lines
        target: /earlier-lines.sh
    deploy:
      mode: global

networks:
  logging:

volumes:
  logs:

configs:
  # Each node's own: Swarm fills it in.
  vector:
    name: logging-vector-node-${CONFIG_VERSION:-1}
    file: ./vector.yml
    template_driver: golang
  earlier-lines:
    name: logging-earlier-lines-${CONFIG_VERSION:-1}
    file: ./earlier-lines.sh
