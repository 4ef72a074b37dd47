# The login of Prometheus and Alertmanager. Swarm fills in the hash.
# https://prometheus.io/docs/prometheus/latest/configuration/https/
basic_auth_users:
  apiarist: '{{ env "PASSWORD_HASH" }}'
