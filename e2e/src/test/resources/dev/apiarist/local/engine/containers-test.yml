# Each service has two replicas, and its alerts ask for a wait of 30 seconds. A sample is a minute. When a container ends,
# Prometheus marks its start time and its limit as stale. Its measurements have timestamps, and get no such mark.
rule_files:
  - "*.rules"

evaluation_interval: 15s

tests:
  - name: a release starts first, and is over before the rules have changed
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 0x2 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x3 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/c"}
        values: _x2 120x18
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/d"}
        values: _x3 180x17
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: a long release starts first
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/a"}
        values: 0x8 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/b"}
        values: 0x17 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/c"}
        values: _x1 60x19
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/d"}
        values: _x9 540x11
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="updating",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: a long release stops first, and lacks a task all the time
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/a"}
        values: 0x0 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/b"}
        values: 0x4 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/c"}
        values: _x5 300x3 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/d"}
        values: _x9 540x3 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/e"}
        values: _x13 780x7
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/f"}
        values: _x17 1020x3
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="updating",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: a move stops first, and takes five minutes
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x1 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/c"}
        values: _x7 420x13
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: a long move has an additional task
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="moving",id="/a"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="moving",id="/b"}
        values: 0x17 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="moving",id="/c"}
        values: _x1 60x19
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="moving",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: a task uses all of a long grace period
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="worker",id="/a"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="worker",id="/b"}
        values: 0x15 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="worker",id="/c"}
        values: _x1 60x19
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="worker",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: cAdvisor misses a task that runs
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 0x20
      - series: apiarist_service_running{service="web"}
        values: 2x20
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: a task stays missing
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x1 stale
      - series: apiarist_service_running{service="web"}
        values: 2 2 1x18
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="web_replicas_less_than"}', value: 1}
          - {labels: '{alertname="web_replicas_running"}', value: 1}

  - name: the last tasks stay missing
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 0x1 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x1 stale
      - series: apiarist_service_running{service="web"}
        values: 2 2 0x18
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="web_replicas_less_than"}', value: 1}
          - {labels: '{alertname="web_replicas_running"}', value: 1}

  - name: neither cAdvisor nor Apiarist reports
    interval: 1m
    input_series:
      - series: up{job="other"}
        values: 1x20
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: a release is stuck without a task
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/a"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="updating",id="/b"}
        values: 0x1 stale
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="updating",alertstate="firing"}[20m]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="updating_replicas_less_than"}', value: 1}
          - {labels: '{alertname="updating_replicas_running"}', value: 1}

  - name: a container stays too many
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/c"}
        values: _x2 120x18
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="web_replicas_more_than"}', value: 1}
          - {labels: '{alertname="web_replicas_running"}', value: 1}

  - name: a container reaches its memory limit, and is killed at once
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x1 stale
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/c"}
        values: _x2 120x18
      - series: container_memory_usage_bytes{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 10 _ 99
      - series: container_memory_cache{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x2
      - series: container_spec_memory_limit_bytes{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 100 100 stale
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: []

  - name: a container stays near its memory limit
    interval: 1m
    input_series:
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/a"}
        values: 0x20
      - series: container_start_time_seconds{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x20
      - series: container_memory_usage_bytes{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 99x20
      - series: container_memory_cache{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 0x20
      - series: container_spec_memory_limit_bytes{container_label_com_docker_swarm_service_name="web",id="/b"}
        values: 100x20
    promql_expr_test:
      - expr: group by (alertname) (max_over_time(ALERTS{service="web",alertstate="firing"}[20m]))
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="web_service_mem_limit"}', value: 1}
          - {labels: '{alertname="web_service_mem_limit_nobuff"}', value: 1}
