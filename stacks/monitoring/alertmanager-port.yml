# Publishes Alertmanager. deploy.sh adds it to monitoring.yml when ALERTMANAGER_PORT is set.
version: "3.8"

services:
  alertmanager:
    labels: # as in monitoring.yml
      ports: ${ALERTMANAGER_PORT} ${PORT_MODE:-ingress}
    ports:
      - target: 9093
        published: ${ALERTMANAGER_PORT}
        mode: ${PORT_MODE:-ingress}
