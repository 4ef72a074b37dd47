# Vector's configuration. The source docker_logs leaves out Vector's own container, which it knows by its host name.
# https://vector.dev/docs/reference/configuration/sources/docker_logs/
# https://vector.dev/docs/reference/configuration/sources/exec/
# https://docs.victoriametrics.com/victorialogs/data-ingestion/vector/
sources:
  containers:
    type: docker_logs
  # Runs once. On a new node, other tasks can start long before Vector.
  earlier_lines:
    type: exec
    command: [sh, /earlier-lines.sh, /host/var/lib/docker/containers]
    mode: streaming
    streaming:
      respawn_on_exit: false
    include_stderr: false
    framing:
      method: newline_delimited
    decoding:
      codec: json

transforms:
  lines:
    type: remap
    inputs: [containers, earlier_lines]
    source: |
      .node = {{ env "NODE_NAME" | printf "%q" }}
      .service = .label."com.docker.swarm.service.name" || .container_name
      del(.label)
      del(.command)
      del(.pid)

sinks:
  victorialogs:
    type: http
    inputs: [lines]
    uri: http://victorialogs:9428/insert/jsonline?_stream_fields=node,service,container_name&_msg_field=message&_time_field=timestamp
    auth:
      strategy: basic
      user: {{ env "LOGS_USER" | printf "%q" }}
      password: {{ env "LOGS_PASSWORD" | printf "%q" }}
    compression: gzip
    encoding:
      codec: json
    framing:
      method: newline_delimited
    healthcheck:
      enabled: false
