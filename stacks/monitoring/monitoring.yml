# Prometheus, Alertmanager and Grafana, with node-exporter and cAdvisor on every node. ./apiarist monitoring deploys it and
# sets WEBHOOK_URL, PASSWORD_HASH and CONFIG_VERSION. The standard input is the alert token, and file descriptor 3 is the password.
# The other variables have defaults.
version: "3.8"

services:
  prometheus:
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.13.5}
    entrypoint: [sh, /entrypoint.sh]
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --web.config.file=/etc/web.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=${PROMETHEUS_RETENTION:-24h}
    working_dir: /prometheus
    # Swarm overlooks new ports if a task has started with other constraints (moby/swarmkit: IsTaskDirty). It notices this label.
    labels: &ports
      ports: ${ENDPOINT_MODE:-vip} ${PORT_MODE:-ingress}
    environment:
      WEBHOOK_URL: "${WEBHOOK_URL}"
      PASSWORD_HASH: "${PASSWORD_HASH}"
    networks: [monitoring, alerting]
    ports:
      - target: 9090
        published: 9090
        mode: ${PORT_MODE:-ingress}
    volumes:
      - prometheus:/prometheus
    configs:
      - source: entrypoint
        target: /entrypoint.sh
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
      - source: rules
        target: /etc/prometheus/rules/swarm.yml
      - source: web
        target: /etc/web.yml
    secrets: [alert-token, password]
    deploy:
      endpoint_mode: ${ENDPOINT_MODE:-vip}
      placement:
        constraints: ["${MONITORING_CONSTRAINT:-node.role == worker}", &prometheus-pin "${PROMETHEUS_PIN:-node.id!=unpinned}"]
      labels:
        # Apiarist points this constraint at the node with the volume, and lifts it when that node is gone.
        apiarist.dataPin: *prometheus-pin

  alertmanager:
    image: ${ALERTMANAGER_IMAGE:-prom/alertmanager:v0.33.1}
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --web.config.file=/etc/web.yml
      - --storage.path=/alertmanager
      - --cluster.listen-address=
    environment:
      WEBHOOK_URL: "${WEBHOOK_URL}"
      PASSWORD_HASH: "${PASSWORD_HASH}"
      WORKER_GROUPS: "${WORKER_GROUPS:-}"
    networks: [alerting]
    configs:
      - source: alertmanager
        target: /etc/alertmanager/alertmanager.yml
      - source: web
        target: /etc/web.yml
    secrets: [alert-token]
    deploy:
      endpoint_mode: ${ENDPOINT_MODE:-vip}
      placement:
        constraints: ["${MONITORING_CONSTRAINT:-node.role == worker}"]
      labels:
        apiarist.disposable: /alertmanager # the image's VOLUME

  grafana:
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.4.15}
    entrypoint: [sh, /entrypoint.sh]
    labels: *ports
    environment:
      GRAFANA_ROLE: ${GRAFANA_ROLE:-Viewer}
      GF_METRICS_ENABLED: "false" # they would need no login
    secrets: [password]
    networks: [monitoring, alerting]
    ports:
      - target: 3000
        published: 3000
        mode: ${PORT_MODE:-ingress}
    configs:
      - source: grafana-entrypoint
        target: /entrypoint.sh
      - source: grafana-datasources
        target: /etc/grafana/provisioning/datasources/prometheus.yml
      - source: grafana-provider
        target: /etc/grafana/provisioning/dashboards/apiarist.yml
      - source: grafana-groups
        target: /etc/grafana/dashboards/groups.json
      - source: grafana-services
        target: /etc/grafana/dashboards/services.json
      - source: grafana-decisions
        target: /etc/grafana/dashboards/decisions.json
    deploy:
      replicas: ${GRAFANA_REPLICAS:-1}
      endpoint_mode: ${ENDPOINT_MODE:-vip}
      placement:
        constraints: ["${MONITORING_CONSTRAINT:-node.role == worker}", &grafana-pin "${GRAFANA_PIN:-node.id!=unpinned}"]
      labels:
        apiarist.dataPin: *grafana-pin

  node-exporter:
    image: ${NODE_EXPORTER_IMAGE:-prom/node-exporter:v1.11.1}
    command:
      - --path.procfs=/host/proc
      - --path.sysfs=/host/sys
      - --path.rootfs=/rootfs
      - --collector.filesystem.mount-points-exclude=^/(dev|proc|run|sys|var/lib/docker/.+)($$|/)
      - --collector.textfile.directory=/etc/node-exporter
    environment:
      NODE_NAME: "{{.Node.Hostname}}" # unknown in templates of configurations, which can read variables
    networks: [monitoring]
    volumes:
      - /proc:/host/proc:ro
      - /sys:/host/sys:ro
      - /:/rootfs:ro
    configs:
      - source: node-meta
        target: /etc/node-exporter/node-meta.prom
    deploy:
      mode: global
      endpoint_mode: ${ENDPOINT_MODE:-vip}
      labels:
        com.df.scrapePort: "9100"

  cadvisor:
    image: ${CADVISOR_IMAGE:-ghcr.io/google/cadvisor:0.60.6}
    command:
      - --docker_only=true
      - --housekeeping_interval=15s
      - --allow_dynamic_housekeeping=false
      - --store_container_labels=false
      - --whitelisted_container_labels=com.docker.swarm.service.name,com.docker.swarm.task.name,com.docker.swarm.node.id
    networks: [monitoring]
    volumes:
      - /:/rootfs:ro
      - /var/run:/var/run:ro
      - /sys:/sys:ro
      - /var/lib/docker:/var/lib/docker:ro
    deploy:
      mode: global
      endpoint_mode: ${ENDPOINT_MODE:-vip}
      labels:
        com.df.scrapePort: "8080"

networks:
  # Services that are scraped join it: networks: {monitoring: {external: true}}. Each node takes three addresses of it. Its
  # addresses are in neither Docker's default pools nor the ranges of private networks (RFC 2544).
  monitoring:
    name: monitoring
    driver: overlay
    ipam:
      config: [{subnet: 198.18.32.0/19}]
  alerting:
    driver: overlay

volumes:
  prometheus:

configs:
  entrypoint:
    name: monitoring-entrypoint-${CONFIG_VERSION}
    file: ./entrypoint.sh
  # Swarm fills in the environment of the task.
  prometheus:
    name: monitoring-prometheus-${CONFIG_VERSION}
    file: ./prometheus.yml
    template_driver: golang
  alertmanager:
    name: monitoring-alertmanager-${CONFIG_VERSION}
    file: ../alertmanager/alertmanager.yml
    template_driver: golang
  web:
    name: monitoring-web-${CONFIG_VERSION}
    file: ./web.yml
    template_driver: golang
  node-meta:
    name: monitoring-node-meta-${CONFIG_VERSION}
    file: ./node-meta.prom
    template_driver: golang
  rules:
    name: monitoring-rules-${CONFIG_VERSION}
    file: ./rules/swarm.yml
  grafana-entrypoint:
    name: monitoring-grafana-entrypoint-${CONFIG_VERSION}
    file: ./grafana/entrypoint.sh
  grafana-datasources:
    name: monitoring-grafana-datasources-${CONFIG_VERSION}
    file: ./grafana/datasources.yml
  grafana-provider:
    name: monitoring-grafana-provider-${CONFIG_VERSION}
    file: ./grafana/provider.yml
  grafana-groups:
    name: monitoring-grafana-groups-${CONFIG_VERSION}
    file: ./grafana/dashboards/groups.json
  grafana-services:
    name: monitoring-grafana-services-${CONFIG_VERSION}
    file: ./grafana/dashboards/services.json
  grafana-decisions:
    name: monitoring-grafana-decisions-${CONFIG_VERSION}
    file: ./grafana/dashboards/decisions.json

secrets:
  alert-token:
    name: monitoring-alert-token-${CONFIG_VERSION}
    file: /dev/stdin
  password:
    name: monitoring-password-${CONFIG_VERSION}
    file: /dev/fd/3
