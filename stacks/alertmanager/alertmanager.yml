# Alertmanager scales nodes and services: alerts with the labels scale (up or down) and type (node or service) are requests to
# Apiarist's webhook. It sends the others to people. Works with Alertmanager 0.22 and newer (checked with 0.25 and 0.33).
#
# The monitoring stack fills in the URL and the token. Elsewhere, replace {{ env "WEBHOOK_URL" }} by the output WebhookUrl of the
# cluster's stack, and put the alert token, without a line break, into the credentials file.
route:
  receiver: people
  # The webhook reads these labels of a notification (its groupLabels). Where an alert for nodes has the label service, it names
  # a Swarm service: its com.df.scaleWorkerNode* labels say bounds and step. A name that no service has is an error; leave
  # the label out when no service is meant.
  group_by: [service, scale, type]
  group_wait: 5s
  group_interval: 5m
  # While the alert lasts, one more step every 15 minutes. Alertmanager repeats a notification with the first group_interval
  # after repeat_interval, so a multiple of group_interval would be one too late. Always longer than three minutes: what comes
  # again within three minutes counts as a retry of the same notification.
  repeat_interval: 14m
  routes:
    - receiver: scale-nodes
      matchers:
        - scale =~ "up|down"
        - type = "node"
      # Alerts for different groups get separate notifications. Those with the label by need a URL without a step.
      routes:
        - matchers:
            - group != ""
            # Only the cluster's groups, because many alerts have this label for another purpose.
            # The monitoring stack fills them in. Elsewhere, write them as "web|front".
            - group =~ "{{ env `WORKER_GROUPS` }}"
          group_by: [service, scale, type, group]
          routes:
            - receiver: scale-nodes-by-label
              matchers: &step
                - by =~ "[1-9][0-9]*"
        - receiver: scale-nodes-by-label
          matchers: *step
    - receiver: scale-services
      matchers:
        - scale =~ "up|down"
        - type = "service"
      # The label "to" has the necessary number of replicas: a new number is a new group, which does not wait.
      group_by: [service, scale, type, to]
      group_interval: 1m
      routes:
        - matchers:
            - scale = "down"
          repeat_interval: 4m30s

receivers:
  # The targets of the section "notify" in the cluster's configuration, such as Slack.
  - name: people
    webhook_configs:
      - url: '{{ env "WEBHOOK_URL" }}/v1/alerts'
        max_alerts: 50
        http_config: &token
          authorization:
            type: Bearer
            credentials_file: /run/secrets/alert-token
  - name: scale-nodes
    webhook_configs:
      # The URL wins over labels. Without by=1, the labels of the alert's service would set the step.
      - url: '{{ env "WEBHOOK_URL" }}/v1/scale-nodes?by=1&type=worker'
        send_resolved: false
        # The webhook takes 64 KB: what scales is the group, however many alerts are in it.
        max_alerts: 50
        http_config: *token
  - name: scale-nodes-by-label
    webhook_configs:
      - url: '{{ env "WEBHOOK_URL" }}/v1/scale-nodes?type=worker'
        send_resolved: false
        max_alerts: 50
        http_config: *token
  - name: scale-services
    webhook_configs:
      - url: '{{ env "WEBHOOK_URL" }}/v1/scale-service'
        send_resolved: false
        max_alerts: 50
        http_config: *token
