# The application. deploy/release.sh sets the variables, and deploys this file.
version: "3.8"

x-app: &app
  image: ${IMAGE:?use deploy/release.sh}
  entrypoint: sh /start.sh ${IMAGE_ENTRYPOINT:-}
  configs: [start.sh, health.sh, first-signal.sh]
  environment:                       # Debian's sh drops names such as a.b: for those, write bash in `entrypoint`
    PORT: "8080"
    DATABASE_LOGIN: "shop"
    QUEUE_URL: ${QUEUE_URL:?}
    AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: /worker   # the role in apiarist.yaml
    AWS_REGION: ${AWS_REGION:?}
    AWS_DEFAULT_REGION: ${AWS_REGION:?}
  secrets: [db_app]
  networks: [back]
  cap_drop: [NET_RAW]                # with it, a container can intercept another's AWS credentials

x-deploy: &deploy
  endpoint_mode: ${ENDPOINT_MODE:-vip}
  placement:
    constraints: [node.labels.apiarist.group == web]
    preferences: [{spread: node.labels.apiarist.zone}]
  resources:
    reservations: {cpus: "0.25", memory: 256M}   # Apiarist adds nodes for these
    limits: {memory: 512M}           # a leak kills this task, not its node

services:
  web:
    <<: *app
    command: ${IMAGE_CMD:-}          # `entrypoint` has discarded the image's own
    networks: [back, proxy]
    healthcheck:                     # a task gets requests, and replaces another, only when it is healthy
      {test: [CMD, sh, /health.sh], interval: 5s, start_period: 2m}
    stop_grace_period: 30s           # to finish its requests after SIGTERM
    deploy:
      <<: *deploy
      replicas: 2
      resources:                     # in place of the shared values: four tasks fill a node
        {reservations: {cpus: "0.5", memory: 256M}, limits: {memory: 512M}}
      update_config: {order: start-first}
      labels:
        apiarist.port: "8080"
        apiarist.servicePath: /
        apiarist.serviceDomain: ${DOMAIN:-}
        apiarist.httpsOnly: ${HTTPS_ONLY:-}
        apiarist.errorAlarm: 2%      # of the requests
        apiarist.cpu: 70%            # adds replicas above this share of the reservation
        apiarist.scaleMin: "2"
        apiarist.scaleMax: "16"      # fits the `max` of the group web in apiarist.yaml
        apiarist.reschedule: "true"  # spreads the tasks again after a failure or a release

  worker:
    <<: *app
    entrypoint: sh /first-signal.sh sh /start.sh ${IMAGE_ENTRYPOINT:-}
    command: [work]                  # the command of your worker
    healthcheck: {disable: true}     # the image's would look for a web server
    stop_signal: SIGTERM
    stop_grace_period: 20m           # its longest job
    deploy:
      <<: *deploy
      labels: {apiarist.queue: shop-jobs, apiarist.scaleMin: "1", apiarist.scaleMax: "12"}

  migrate:
    <<: *app
    command: [migrate]               # the command of your migrations
    depends_on: [db]
    deploy:
      <<: *deploy
      mode: replicated-job
      restart_policy: {condition: none}
      labels: {apiarist.migration: "true"}   # must complete before the other services change

  db:
    image: ${POSTGRES_IMAGE:-postgres:17-trixie}   # stay with one Debian, because another can sort text differently
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_owner, PGUSER: postgres}
    secrets: [db_owner, db_app]
    configs: [{source: init.sql, target: /docker-entrypoint-initdb.d/init.sql}]
    networks: [back]
    volumes:
      - data:/var/lib/postgresql/data
      - {type: tmpfs, target: /dev/shm, tmpfs: {size: 268435456}}   # parallel queries need more than Docker's 64 MB
    healthcheck:                     # the migration waits for this
      {test: [CMD, pg_isready, -h, 127.0.0.1], interval: 5s, start_period: 5m}
    stop_signal: SIGINT              # does not wait for clients
    stop_grace_period: 60s
    deploy:
      endpoint_mode: dnsrr           # a virtual address would drop idle connections
      placement: {constraints: [node.labels.apiarist.group == data]}
      resources: {reservations: {cpus: "0.25", memory: 1G}, limits: {memory: 2G}}
      labels:
        apiarist.accept: pinned-image   # deploy/release.sh keeps the digest until you change the tag

volumes:
  data: {driver: "ebs-${DATA_ZONE:?}", driver_opts: {size: 20GiB}}

secrets:                             # changing them does not change the database's passwords
  db_owner: {labels: {apiarist.from: /shop/db-owner}}
  db_app: {labels: {apiarist.from: /shop/db-app}}

configs:
  start.sh: {file: deploy/start.sh}
  health.sh: {file: deploy/health.sh}
  first-signal.sh: {file: deploy/first-signal.sh}
  init.sql: {file: deploy/init.sql}

networks: {back: {}, proxy: {external: true}}
