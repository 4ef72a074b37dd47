# The application. `apiarist release DESTINATION` builds its image, sets the variables, and deploys this file.
version: "3.8"

x-apiarist:
  repository: "shop"                 # of the image, in ECR
  platform: linux/amd64
  health: "/up"                      # a task is replaced if this page fails or is missing, so it should not need the database
  check: "/"                         # a release is rolled back if this page fails, so choose one that needs everything
  generated: [db_owner, db_app]      # these secrets get random values before the first release
  destinations:
    production:
      cluster: "shop"
      region: eu-central-1
      stack: "shop"
      domain: shop.example.com
      github: {repository: my-company/shop, branch: "main"}   # the workflow names the branch too
    local: {stack: "shop", domain: shop.example.com}
    # staging: {cluster: "shop", region: eu-central-1, stack: shop-staging, domain: staging.shop.example.com, variables: {SLEEP_AFTER: 30m}}

x-app: &app
  build: {context: ., args: [BASE_IMAGE]}
  image: ${IMAGE:?use apiarist release}
  entrypoint: sh /start.sh ${IMAGE_ENTRYPOINT:-}
  configs: [start.sh]
  environment:                       # Debian's sh drops names such as a.b: for those, write bash in `entrypoint`
    PORT: "8080"
    DATABASE_LOGIN: "shop"
    QUEUE_URL: ${SQS_URL}/${STACK}-jobs
    AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: /${STACK}-worker   # a role in apiarist.yaml
    AWS_REGION: ${AWS_REGION:?}
    AWS_DEFAULT_REGION: ${AWS_REGION:?}
  secrets: [db_app]                  # start.sh turns each one with a name in upper case into a variable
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
        apiarist.serviceDomain: ${HOSTS:-}
        apiarist.httpsOnly: ${HTTPS_ONLY:-}
        apiarist.errorAlarm: 2%      # of the requests
        apiarist.cpu: 70%            # adds replicas above this share of the reservation
        apiarist.scaleMin: "2"
        apiarist.scaleMax: "16"      # fits the `max` of the group web in apiarist.yaml
        apiarist.reschedule: "true"  # spreads the tasks again after a failure or a release
        apiarist.sleepAfter: ${SLEEP_AFTER:-}   # lets staging sleep until a request wakes it

  worker:
    <<: *app
    command: [work]
    healthcheck: {disable: true}     # the image's would look for a web server
    stop_signal: SIGTERM
    stop_grace_period: 20m           # its longest job
    deploy:
      <<: *deploy
      labels: {apiarist.queue: "${STACK}-jobs", apiarist.scaleMin: "1", apiarist.scaleMax: "12"}

  migrate:
    <<: *app
    command: [migrate]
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
        apiarist.accept: pinned-image   # a release keeps the digest until you change the tag

volumes:
  data: {driver: "ebs-${DATA_ZONE:?}", driver_opts: {size: 20GiB}}

secrets:                             # from Parameter Store
  db_owner: {labels: {apiarist.from: "/${STACK}/db-owner"}}   # changing these two does not change the database's passwords
  db_app: {labels: {apiarist.from: "/${STACK}/db-app"}}

configs:
  start.sh: {file: deploy/start.sh}
  init.sql: {file: deploy/init.sql}

networks: {back: {}, proxy: {external: true}}
