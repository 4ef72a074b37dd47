# HAProxy on every node of the group behind the load balancer. `./apiarist router` deploys it.
version: "3.8"

services:
  router:
    image: ${HAPROXY_IMAGE:-haproxy:3.2-alpine}
    entrypoint: [sh, /router/entrypoint.sh]
    working_dir: /var/lib/haproxy
    environment:
      WEBHOOK_URL: "${WEBHOOK_URL:?must be the URL of the webhook}"
      ROUTES_TOKEN_FILE: /run/secrets/routes-token
      # The routers wait for each other when they stop.
      ROUTERS: tasks.{{.Service.Name}}.
      # A Network Load Balancer sends new connections for up to 40 s after a health check has failed.
      LEAVE_SECONDS: "${LEAVE_SECONDS:-60}"
      # Whether a proxy in front of the load balancer sets X-Forwarded-For and similar headers. Otherwise visitors could.
      TRUST_FORWARDED_HEADERS: "${TRUST_FORWARDED_HEADERS:-false}"
      # Defaults for all services: see docs/traffic.md. The timeouts are in seconds.
      MAXCONN: "${MAXCONN:-}"
      BALANCE: "${BALANCE:-}"
      TIMEOUT_CLIENT: "${TIMEOUT_CLIENT:-}"
      TIMEOUT_SERVER: "${TIMEOUT_SERVER:-}"
      TIMEOUT_TUNNEL: "${TIMEOUT_TUNNEL:-}"
    sysctls:
      net.ipv4.tcp_retries2: "${TCP_RETRIES2:-15}" # the default of Linux
    networks: [proxy]
    ports:
      - target: 80
        published: 80
        mode: host
      - target: 443
        published: 443
        mode: host
    volumes:
      - routes:/var/lib/haproxy
    configs:
      - {source: entrypoint, target: /router/entrypoint.sh}
      - {source: leave, target: /router/leave.sh}
      - {source: reports, target: /router/reports.sh}
      - {source: users, target: /router/users.sh}
    secrets: [routes-token]
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1/.apiarist/health"]
      interval: 5s
      start_period: 30s
    stop_grace_period: 5m # to wait for another router, for the load balancer, and for open requests
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: ["node.labels.apiarist.group == ${INGRESS_GROUP:-front}"]
      update_config:
        parallelism: 1
        delay: 30s
        failure_action: ${FAILURE_ACTION:-rollback} # The old router has already stopped.
      rollback_config:
        parallelism: 1
        delay: 30s

networks:
  proxy:
    external: true

volumes:
  routes:

configs:
  entrypoint:
    name: ingress-entrypoint-${CONFIG_VERSION}
    file: ./entrypoint.sh
  leave:
    name: ingress-leave-${CONFIG_VERSION}
    file: ./leave.sh
  reports:
    name: ingress-reports-${CONFIG_VERSION}
    file: ./reports.sh
  users:
    name: ingress-users-${CONFIG_VERSION}
    file: ./users.sh

secrets:
  routes-token:
    name: ingress-routes-token-${CONFIG_VERSION}
    file: /dev/stdin
