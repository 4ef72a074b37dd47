# A page that shows the work of its own workers, behind the router of stacks/ingress. `./apiarist example` deploys it.
version: "3.8"

x-program: &program
  image: ${PYTHON_IMAGE:-python:3.13-slim}
  configs:
    - source: app
      target: /app.py
    - source: page
      target: /page.html

services:
  worker:
    <<: *program
    entrypoint: [python3, /app.py, worker]
    environment:
      COUNTER_URL: http://counter:8000
      WEBHOOK_URL: "${WEBHOOK_URL:?must be the URL of the webhook}"
      TOKEN_FILE: /run/secrets/replicate-token
      TASK: "{{.Task.ID}}"
      SLOT: "{{.Task.Slot}}"
      NODE: "{{.Node.Hostname}}"
    networks: [default, proxy]
    secrets: [replicate-token]
    deploy:
      replicas: ${EXAMPLE_REPLICAS:-2}
      endpoint_mode: dnsrr
      update_config: {order: start-first} # updates lose no request
      resources: {reservations: {cpus: "0.5", memory: 64M}}
      labels:
        apiarist.port: "8000"
        apiarist.servicePath: /
        apiarist.scaleMin: "2"
        apiarist.scaleMax: "10"
        apiarist.evacuate: "true" # the page only shows the slot, so any other will do

  counter:
    <<: *program
    entrypoint: [python3, /app.py, counter]
    networks: [default]
    deploy:
      endpoint_mode: dnsrr

networks:
  proxy:
    external: true

configs:
  app:
    name: example-app-${CONFIG_VERSION}
    file: ./app.py
  page:
    name: example-page-${CONFIG_VERSION}
    file: ./page.html

secrets:
  replicate-token:
    name: example-replicate-token-${CONFIG_VERSION}
    file: /dev/stdin
