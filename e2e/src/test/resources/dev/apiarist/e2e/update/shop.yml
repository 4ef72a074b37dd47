version: "3.8"
x-app: &app
  image: ${SHOP_IMAGE}:${TAG}
  entrypoint: [sh, entry.sh]
  environment: {DATABASE_URL: "postgres://postgres:only-for-tests@db/postgres"}
x-deploy: &deploy
  endpoint_mode: dnsrr
  placement: {constraints: [node.labels.apiarist.group == web]}
services:
  web:
    <<: *app
    command: [serve]
    networks: [default, proxy]
    healthcheck: {test: [CMD, curl, -f, "http://127.0.0.1/up"], interval: 5s, start_period: 2m}
    stop_grace_period: 30s
    deploy:
      <<: *deploy
      replicas: 2
      update_config: {order: start-first}
      labels: {apiarist.port: "80", apiarist.servicePath: /}
  job:
    <<: *app
    command: [sh, -c, 'psql "$$DATABASE_URL" -c "create table if not exists runs (at timestamp); insert into runs values (now())"']
    deploy:
      <<: *deploy
      replicas: 0
      restart_policy: {condition: none}
      labels: {apiarist.cron: "* * * * *"}
  migrate:
    <<: *app
    command: [migrate]
    depends_on: [db]
    deploy:
      <<: *deploy
      mode: replicated-job
      restart_policy: {condition: none}
      labels: {apiarist.migration: "true"}
  db:
    image: ${POSTGRES_IMAGE}
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password, PGUSER: postgres}
    secrets: [password]
    volumes: [data:/var/lib/postgresql/data]
    healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1], interval: 5s, start_period: 5m}
    stop_signal: SIGINT
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.labels.apiarist.group == data]}
networks: {proxy: {external: true}}
volumes: {data: {driver: ebs-us-east-1a}}
secrets: {password: {file: password.txt}}
