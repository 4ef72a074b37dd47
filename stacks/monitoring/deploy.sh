#!/bin/sh
# The steps of `./apiarist monitoring`, for the swarm that docker is connected to: deploy (the default), address or remove.
# The command sets WEBHOOK_URL, ALERT_TOKEN, MONITORING_PASSWORD and the variables of monitoring.yml, and waits for the tasks.
# On its own, this script resets each missing variable to its default.
set -eu
cd "$(dirname "$0")"

if [ "${1:-}" = remove ]; then
  docker stack rm monitoring
  # Until the network has gone, a new deployment would use it.
  while docker network inspect monitoring >/dev/null 2>&1; do sleep 1; done
  exit
fi
if [ "${1:-}" = address ]; then
  host=$(docker context inspect --format '{{.Endpoints.docker.Host}}')
  case $host in
    ssh:*)
      echo 'Grafana and Prometheus are ready. To open them, keep this command running:'
      echo "  ssh -S none -N -L 3000:127.0.0.1:3000 -L 9090:127.0.0.1:9090 ${host#ssh://}"
      echo 'Grafana: http://localhost:3000   Prometheus: http://localhost:9090'
      ;;
    *)
      node=$(docker service ps --no-resolve --filter desired-state=running --format '{{.Node}}' monitoring_prometheus)
      echo "Prometheus is ready: http://$(docker node inspect --format '{{.Status.Addr}}' "$node"):9090"
      ;;
  esac
  exit
fi

: "${WEBHOOK_URL:?}" "${ALERT_TOKEN:?}" "${MONITORING_PASSWORD:?}" "${PASSWORD_HASH:?}"

# Swarm cannot change configs and secrets, so their names end with a checksum of all contents.
CONFIG_VERSION=$({
  find . ../alertmanager -type f | LC_ALL=C sort | xargs cat
  printf %s "$ALERT_TOKEN$MONITORING_PASSWORD"
} | cksum | cut -d ' ' -f 1)
export CONFIG_VERSION

set -- --compose-file monitoring.yml
if [ -n "${ALERTMANAGER_PORT:-}" ]; then set -- "$@" --compose-file alertmanager-port.yml; fi
# A node with a volume is never removed, so Grafana only has one if people may save dashboards, or had one before.
if [ "${GRAFANA_ROLE:-Viewer}" != Viewer ] || docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Mounts}}' \
  monitoring_grafana 2>/dev/null | grep -q monitoring_grafana; then
  set -- "$@" --compose-file grafana-volume.yml
fi
if [ -n "${KEPT_ALERTS:-}" ]; then
  alerts=$(mktemp)
  trap 'rm "$alerts"' EXIT
  printf '{"version": "3.8", "services": %s}' "$KEPT_ALERTS" >"$alerts"
  set -- "$@" --compose-file "$alerts"
fi
# Since Docker 26 the command prints a notice without this option, which earlier versions refuse.
detach=$(docker help stack deploy 2>/dev/null | grep -e --detach || :)
printf %s "$MONITORING_PASSWORD" | {
  printf %s "$ALERT_TOKEN" | docker stack deploy ${detach:+--detach} ${RESOLVE_IMAGE:+"--resolve-image=$RESOLVE_IMAGE"} --prune "$@" monitoring
} 3<&0
