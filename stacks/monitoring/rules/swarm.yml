# What Swarmprom's users have: the same alerts, by the same names. None has the label scale, so
# they go to people and scale nothing; add scale and type to one that should.
groups:
  - name: nodes
    rules:
      - alert: node_cpu_usage
        expr: >-
          100 * (1 - avg by (instance) (rate(node_cpu_seconds_total{mode="idle"}[1m])))
          * on(instance) group_left(node_name, node_id) node_meta > 50
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: CPU alert for Swarm node '{{ $labels.node_name }}'
          description: Swarm node {{ $labels.node_name }} CPU usage is at {{ humanize $value }}%.

      - alert: node_memory_usage
        expr: >-
          100 * (1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes)
          * on(instance) group_left(node_name, node_id) node_meta > 80
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Memory alert for Swarm node '{{ $labels.node_name }}'
          description: Swarm node {{ $labels.node_name }} memory usage is at {{ humanize $value }}%.

      # By default, managers run no node-exporter. They report their memory to Apiarist every two minutes.
      - alert: manager_memory_usage
        expr: apiarist_manager_memory_used_percent > 80 unless on(node_id) node_meta
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: Memory alert for Swarm manager '{{ $labels.node_name }}'
          description: Swarm manager {{ $labels.node_name }} memory usage is at {{ $value }}%.

      - alert: node_disk_usage
        expr: >-
          100 * (1 - node_filesystem_avail_bytes{mountpoint="/"} / node_filesystem_size_bytes{mountpoint="/"})
          * on(instance) group_left(node_name, node_id) node_meta > 85
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Disk alert for Swarm node '{{ $labels.node_name }}'
          description: Swarm node {{ $labels.node_name }} disk usage is at {{ humanize $value }}%.

      - alert: node_disk_fill_rate_6h
        expr: >-
          predict_linear(node_filesystem_avail_bytes{mountpoint="/"}[1h], 6 * 3600)
          * on(instance) group_left(node_name, node_id) node_meta < 0
        for: 1h
        labels:
          severity: critical
        annotations:
          summary: Disk fill alert for Swarm node '{{ $labels.node_name }}'
          description: Swarm node {{ $labels.node_name }} disk is going to fill up in 6h.

  - name: tasks
    rules:
      - alert: task_high_cpu_usage_50
        expr: >-
          100 * sum by (container_label_com_docker_swarm_task_name, container_label_com_docker_swarm_node_id)
          (rate(container_cpu_usage_seconds_total{container_label_com_docker_swarm_task_name=~".+"}[1m])) > 50
        for: 1m
        annotations:
          summary: CPU alert for Swarm task '{{ $labels.container_label_com_docker_swarm_task_name }}'
          description: >-
            {{ $labels.container_label_com_docker_swarm_task_name }} on
            {{ $labels.container_label_com_docker_swarm_node_id }} CPU usage is at {{ humanize $value }}%.

      # Prometheus keeps the memory of an ended container for five minutes, but not its start time.
      - alert: task_high_memory_usage_1g
        expr: >-
          sum by (container_label_com_docker_swarm_task_name, container_label_com_docker_swarm_node_id)
          (container_memory_rss{container_label_com_docker_swarm_task_name=~".+"} and container_start_time_seconds) > 1e9
        for: 1m
        annotations:
          summary: Memory alert for Swarm task '{{ $labels.container_label_com_docker_swarm_task_name }}'
          description: >-
            {{ $labels.container_label_com_docker_swarm_task_name }} on
            {{ $labels.container_label_com_docker_swarm_node_id }} memory usage is {{ humanize $value }} bytes.
