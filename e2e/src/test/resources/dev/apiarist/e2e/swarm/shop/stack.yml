# Each folder beside this file has what a release changes in the application. dnsrr is for kernels without IPVS.
x-app: &app
  image: 127.0.0.1:9/shop:${TAG}
  environment: {JOBS: rq}
  depends_on: [db, redis]
  stop_grace_period: 1m
x-unchanging: &unchanging
  image: 127.0.0.1:9/shop:first
  deploy: {endpoint_mode: dnsrr}
services:
  web:
    <<: *app
    command: [sh, entry.sh, serve]
    healthcheck:
      test: [CMD, bash, -c, 'exec <>/dev/tcp/127.0.0.1/80; printf "GET /up HTTP/1.0\r\n\r\n" >&0; read -r _ status _; [ $$status = 200 ]']
      interval: 5s
      start_period: 5m
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      update_config: {order: start-first, parallelism: 0, monitor: 1s}
  worker:
    <<: *app
    command: [python3, -m, shop.worker]
    init: true
    deploy: {endpoint_mode: dnsrr}
  migrate:
    <<: *app
    command: [python3, -m, django, migrate]
    deploy:
      mode: replicated-job
      endpoint_mode: dnsrr
      restart_policy: {condition: none}
      labels: {apiarist.migration: "true"}
  db:
    <<: *unchanging
    user: postgres
    environment: {PGDATA: /var/lib/postgresql/data}
    command:
      - sh
      - -ec
      - |
        sleep 60 &
        initdb --no-locale --no-sync --encoding=UTF8
        echo 'host all all samenet trust' >>$$PGDATA/pg_hba.conf
        wait
        exec postgres -h '*' -c jit=off
    volumes: ["data:/var/lib/postgresql/data"]
    healthcheck: {test: [CMD, pg_isready, --timeout=30], interval: 5s, start_period: 5m}
  redis:
    <<: *unchanging
    command: [redis-server, --protected-mode, "no", --save, ""]
  load:
    <<: *unchanging
    command: [python3, load.py]
volumes: {data: }
