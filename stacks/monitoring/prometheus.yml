# Swarm fills in the URL of the webhook.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

# entrypoint.sh writes the files of the services.
rule_files:
  - /etc/prometheus/rules/*.yml
  - /prometheus/services/*.rules
scrape_config_files:
  - /prometheus/services/*.jobs

alerting:
  alertmanagers:
    - dns_sd_configs:
        - names: [tasks.monitoring_alertmanager]
          type: A
          port: 9093
          refresh_interval: 15s
      basic_auth: &login
        username: apiarist
        password_file: /run/secrets/password

scrape_configs:
  # Prometheus itself. A job from a label would lack the login.
  - job_name: apiarist.prometheus
    basic_auth: *login
    static_configs:
      - targets: ["127.0.0.1:9090"]
        labels:
          job: monitoring_prometheus
  # Groups, nodes, services and decisions, as Apiarist sees them. No service can have this name, because it has a dot.
  - job_name: apiarist.webhook
    metrics_path: /v1/metrics
    scrape_interval: 1m
    authorization:
      credentials_file: /run/secrets/alert-token
    static_configs:
      - targets: [webhook]
        labels:
          __url: '{{ env "WEBHOOK_URL" }}'
    relabel_configs:
      - source_labels: [__url]
        regex: (https?)://.*
        target_label: __scheme__
      - source_labels: [__url]
        regex: https?://([^/]+).*
        target_label: __address__
