rule_files:
  - "*.rules"
  - /stacks/monitoring/rules/swarm.yml

evaluation_interval: 15s

tests:
  - name: a queue is busy with one node and idle with two
    interval: 15s
    input_series:
      - series: demo_jobs_waiting{job="demo_queue",instance="10.0.0.9:8080"}
        values: 0x3 6x10 0x20
      - series: up{job="monitoring_node-exporter",instance="10.0.0.2:9100"}
        values: 1x60
      - series: up{job="monitoring_node-exporter",instance="10.0.0.3:9100"}
        values: _x7 1x60
    alert_rule_test:
      - eval_time: 45s
        alertname: demo_queue_busy
      - eval_time: 90s
        alertname: demo_queue_busy
        exp_alerts:
          - exp_labels: {scale: up, type: node}
            exp_annotations: {summary: More than three jobs wait for each node}
      - eval_time: 3m
        alertname: demo_queue_busy
      - eval_time: 3m
        alertname: demo_queue_idle
      - eval_time: 5m
        alertname: demo_queue_idle
        exp_alerts:
          - exp_labels: {scale: down, type: node}
            exp_annotations: {summary: No job waits and there is more than one node}

  - name: total memory of all nodes
    interval: 15s
    input_series:
      - series: node_memory_MemTotal_bytes{job="monitoring_node-exporter",instance="a:9100"}
        values: 100x200
      - series: node_memory_MemAvailable_bytes{job="monitoring_node-exporter",instance="a:9100"}
        values: 5x20 90x180
      - series: node_memory_MemTotal_bytes{job="monitoring_node-exporter",instance="b:9100"}
        values: 100x200
      - series: node_memory_MemAvailable_bytes{job="monitoring_node-exporter",instance="b:9100"}
        values: 15x20 90x180
    alert_rule_test:
      - eval_time: 1m
        alertname: monitoring_nodeexporter_mem_above
      - eval_time: 3m
        alertname: monitoring_nodeexporter_mem_above
        exp_alerts:
          - exp_labels: {scale: up, type: node, service: monitoring_node-exporter, receiver: system}
            exp_annotations: {summary: Total memory of the nodes is over 0.8}
      - eval_time: 30m
        alertname: monitoring_nodeexporter_mem_below
      - eval_time: 40m
        alertname: monitoring_nodeexporter_mem_below
        exp_alerts:
          - exp_labels: {scale: down, type: node, service: monitoring_node-exporter, receiver: system}
            exp_annotations: {summary: Total memory of the nodes is below 0.3}

  - name: memory limits of containers, combined with other conditions
    interval: 15s
    input_series:
      - series: container_memory_usage_bytes{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 80x20
      - series: container_spec_memory_limit_bytes{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 100x20
      - series: container_memory_usage_bytes{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 80x20
      - series: container_spec_memory_limit_bytes{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x20
      - series: node_memory_MemTotal_bytes{job="web",instance="a:9100"}
        values: 100x20
      - series: node_memory_MemAvailable_bytes{job="web",instance="a:9100"}
        values: 10x20
      - series: node_filesystem_size_bytes{job="web",instance="a:9100",fstype="ext4",mountpoint="/"}
        values: 100x20
      - series: node_filesystem_free_bytes{job="web",instance="a:9100",fstype="ext4",mountpoint="/"}
        values: 10x20
      - series: node_filesystem_size_bytes{job="web",instance="b:9100",fstype="ext4",mountpoint="/"}
        values: 100x20
      - series: node_filesystem_free_bytes{job="web",instance="b:9100",fstype="ext4",mountpoint="/"}
        values: 10x20
      - series: node_filesystem_size_bytes{job="web",instance="a:9100",fstype="overlay",mountpoint="/o"}
        values: 100x20
      - series: node_filesystem_free_bytes{job="web",instance="a:9100",fstype="overlay",mountpoint="/o"}
        values: 10x20
      - series: http_server_resp_time_bucket{job="web",le="0.1",instance="c"}
        values: 0+10x20
      - series: http_server_resp_time_count{job="web",instance="c"}
        values: 0+100x20
    alert_rule_test:
      - eval_time: 2m
        alertname: web_and
        exp_alerts:
          - exp_labels: {container_label_com_docker_swarm_service_name: web, id: /a}
            exp_annotations:
              summary: Memory of the service web is over 0.5 of its limit and Total memory of the nodes is over 0.5
      # Most responses are slow, so the condition after "unless" suppresses the alert.
      - eval_time: 2m
        alertname: web_unless
      # Node b has a full disk but free memory. Overlay file systems do not count as disks.
      - eval_time: 2m
        alertname: web_disk
        exp_alerts:
          - exp_labels: {job: web, instance: "a:9100", fstype: ext4, mountpoint: /}
            exp_annotations:
              summary: Disk usage of a node is over 0.5 and Memory of a node is over 0.5

  # A task of "shop" reserves 0.5 processors and 100 bytes, so its targets are 0.4 processors and 50 bytes.
  - name: a service scales up to the number of tasks that its load needs, and down when fewer are enough
    interval: 15s
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="shop",id="/a"}
        values: -600x80
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="shop",id="/b"}
        values: -600x80
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="shop",id="/c"}
        values: _x12 180x68
      # Two tasks use 0.9 processors each for five minutes. The third one uses two processors while it starts.
      - series: container_cpu_usage_seconds_total{container_label_com_docker_swarm_service_name="shop",id="/a",cpu="total"}
        values: 0+13.5x20 270x60
      - series: container_cpu_usage_seconds_total{container_label_com_docker_swarm_service_name="shop",id="/b",cpu="total"}
        values: 0+13.5x20 270x60
      - series: container_cpu_usage_seconds_total{container_label_com_docker_swarm_service_name="shop",id="/c",cpu="total"}
        values: _x12 0+30x4 120x64
      - series: container_memory_working_set_bytes{container_label_com_docker_swarm_service_name="shop",id="/a"}
        values: 5010x60 5200x20
      - series: container_memory_total_active_file_bytes{container_label_com_docker_swarm_service_name="shop",id="/a"}
        values: 5000x81
      # A container that has ended.
      - series: container_memory_working_set_bytes{container_label_com_docker_swarm_service_name="shop",id="/gone"}
        values: 5000x81
    alert_rule_test:
      - eval_time: 2m
        alertname: shop_cpu_above
        exp_alerts:
          - exp_labels: {service: shop, type: service, scale: up, to: 5}
      - eval_time: 4m
        alertname: shop_cpu_above
        exp_alerts:
          - exp_labels: {service: shop, type: service, scale: up, to: 5}
      - eval_time: 10m
        alertname: shop_cpu_above
      - eval_time: 10m
        alertname: shop_use_below
      - eval_time: 12m
        alertname: shop_use_below
        exp_alerts:
          - exp_labels: {service: shop, type: service, scale: down}
      - eval_time: 16m
        alertname: shop_use_below
      - eval_time: 16m
        alertname: shop_memory_above
        exp_alerts:
          - exp_labels: {service: shop, type: service, scale: up, to: 4}

  - name: the alerts taken from Swarmprom name the node and scale nothing
    interval: 15s
    input_series:
      - series: node_meta{instance="a:9100",job="monitoring_node-exporter",node_id="n1",node_name="ip-a"}
        values: 1x400
      - series: node_cpu_seconds_total{instance="a:9100",job="monitoring_node-exporter",mode="idle",cpu="0"}
        values: 0+3x400
      - series: node_memory_MemTotal_bytes{instance="a:9100",job="monitoring_node-exporter"}
        values: 100x400
      - series: node_memory_MemAvailable_bytes{instance="a:9100",job="monitoring_node-exporter"}
        values: 10x400
      - series: node_filesystem_size_bytes{instance="a:9100",job="monitoring_node-exporter",mountpoint="/"}
        values: 10000x400
      - series: node_filesystem_avail_bytes{instance="a:9100",job="monitoring_node-exporter",mountpoint="/"}
        values: 1400-1x400
      - series: container_cpu_usage_seconds_total{container_label_com_docker_swarm_task_name="web.1.x",container_label_com_docker_swarm_node_id="n1"}
        values: 0+9x400
      - series: container_memory_rss{container_label_com_docker_swarm_task_name="web.1.x",container_label_com_docker_swarm_node_id="n1"}
        values: 2e9x400
      - series: container_start_time_seconds{container_label_com_docker_swarm_task_name="web.1.x",container_label_com_docker_swarm_node_id="n1"}
        values: 0x400
      # A container that has ended.
      - series: container_memory_rss{container_label_com_docker_swarm_task_name="web.1.old",container_label_com_docker_swarm_node_id="n1"}
        values: 2e9x4
    promql_expr_test:
      - expr: count by (alertname, node_name, node_id, scale) (ALERTS{alertstate="firing",alertname=~"node_(cpu|memory|disk)_usage"})
        eval_time: 5m
        exp_samples:
          - labels: '{alertname="node_cpu_usage",node_name="ip-a",node_id="n1"}'
            value: 1
          - labels: '{alertname="node_memory_usage",node_name="ip-a",node_id="n1"}'
            value: 1
          - labels: '{alertname="node_disk_usage",node_name="ip-a",node_id="n1"}'
            value: 1
      - expr: count by (alertname, container_label_com_docker_swarm_node_id, scale) (ALERTS{alertstate="firing",alertname=~"task_.*"})
        eval_time: 5m
        exp_samples:
          - labels: '{alertname="task_high_cpu_usage_50",container_label_com_docker_swarm_node_id="n1"}'
            value: 1
          - labels: '{alertname="task_high_memory_usage_1g",container_label_com_docker_swarm_node_id="n1"}'
            value: 1
      - expr: count by (node_name) (ALERTS{alertstate="firing",alertname="node_disk_fill_rate_6h"})
        eval_time: 80m
        exp_samples:
          - labels: '{node_name="ip-a"}'
            value: 1

  - name: of two managers with little memory, node-exporter measures one
    interval: 1m
    input_series:
      - series: apiarist_manager_memory_used_percent{node_id="n1",node_name="ip-a"}
        values: 91x10
      - series: apiarist_manager_memory_used_percent{node_id="n2",node_name="ip-b"}
        values: 91x10
      - series: node_meta{node_id="n2",node_name="ip-b"}
        values: 1x10
    alert_rule_test:
      - eval_time: 5m
        alertname: manager_memory_usage
        exp_alerts:
          - exp_labels: {severity: warning, node_id: n1, node_name: ip-a}
            exp_annotations:
              summary: Memory alert for Swarm manager 'ip-a'
              description: Swarm manager ip-a memory usage is at 91%.
