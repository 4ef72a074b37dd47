#!/usr/bin/env bash
# Writes the file system of an image as a tar: a stand-in for cAdvisor, whose own image is not available without the
# internet. It has the metrics that rules and dashboards use, from the cgroups of the node's containers. As in cAdvisor,
# only measurements have timestamps (collectContainersInfo in https://github.com/google/cadvisor/blob/master/lib/metrics/prometheus.go).
set -euo pipefail

root="$(mktemp -d)"
mkdir -p "$root/bin" "$root/tmp"
cp /usr/bin/busybox "$root/bin/busybox"
for applet in sh date grep nc stat; do ln -s busybox "$root/bin/$applet"; done
cat >"$root/bin/cadvisor" <<'SERVER'
#!/bin/sh
nc -ll -p 8080 -e /bin/metrics &
trap 'kill $!; exit 0' TERM INT
wait
SERVER
cat >"$root/bin/metrics" <<'METRICS'
#!/bin/sh
while read -r header && [ "${#header}" -gt 1 ]; do :; done
printf 'HTTP/1.0 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\n\r\n'
cd /rootfs/sys/fs/cgroup || exit
now="$(date +%s)000"

# label OBJECT KEY: adds a label of Swarm, as cAdvisor prints it.
label() {
  value="${config#*\"com.docker.swarm."$1.$2"\":\"}"
  if [ "$value" = "$config" ]; then value=''; fi
  labels="$labels,container_label_com_docker_swarm_$1_$2=\"${value%%\"*}\""
}

# read_memory FILE: reads the statistics of either version of cgroups.
read_memory() {
  while read -r key value; do
    case $key in
      total_cache | file) cache=$value ;;
      total_rss | anon) rss=$value ;;
      total_active_file | active_file) active=$value ;;
      total_inactive_file | inactive_file) inactive=$value ;;
    esac
  done <"$1"
}

# A container may end at any moment. Then it is left out.
measure() {
  if [ -d "cpuacct/$id" ]; then
    read -r cpu <"cpuacct/$id/cpuacct.usage" && cpu="${cpu}e-9" &&
      read -r usage <"memory/$id/memory.usage_in_bytes" &&
      read -r limit <"memory/$id/memory.limit_in_bytes" &&
      read_memory "memory/$id/memory.stat"
  else
    [ -d "$id" ] && read -r key cpu <"$id/cpu.stat" && cpu="${cpu}e-6" &&
      read -r usage <"$id/memory.current" &&
      read -r limit <"$id/memory.max" &&
      read_memory "$id/memory.stat"
  fi
}

for container in /var/lib/docker/containers/*; do
  id="docker/${container##*/}"
  measure || continue
  started="$(stat -c %Y "$container/hostname")" || continue
  if [ "$limit" = max ] || [ "${#limit}" -gt 18 ]; then limit=0; fi
  config="$(grep -o '"com\.docker\.swarm\.[a-z.]*":"[^"]*"' "$container/config.v2.json")"
  labels="id=\"/$id\""
  label node id
  label service name
  label task name
  echo "container_start_time_seconds{$labels} $started"
  echo "container_spec_memory_limit_bytes{$labels} $limit"
  echo "container_cpu_usage_seconds_total{$labels,cpu=\"total\"} $cpu $now"
  echo "container_memory_usage_bytes{$labels} $usage $now"
  echo "container_memory_working_set_bytes{$labels} $((usage > inactive ? usage - inactive : 0)) $now"
  echo "container_memory_cache{$labels} $cache $now"
  echo "container_memory_rss{$labels} $rss $now"
  echo "container_memory_total_active_file_bytes{$labels} $active $now"
done
METRICS
chmod 0755 "$root/bin/cadvisor" "$root/bin/metrics"
tar -C "$root" --sort=name --mtime=@0 --numeric-owner -cf - .
