#!/bin/bash
# Restores a backup of the swarm's state. A part of the node script.
: "${root?}" "${run:?}" "${address:?}"

# add_address <address>: configures a secondary address that EC2 has assigned. Some images do that themselves.
add_address() {
  local device
  [[ -z $(ip -o -4 address show to "$1") ]] || return 0
  read -r _ device _ < <(ip -o -4 address show to "$address")
  ip address add "$1/32" dev "$device"
}

# write_start <address> <rotations of the CA> <port> <heartbeat, or 0 to keep it>: writes the call that DockerManagerEngine also makes.
write_start() {
  {
    printf '{"ListenAddr":"0.0.0.0:%s","AdvertiseAddr":"%s:2377","DataPathAddr":"%s","ForceNewCluster":true,' "$3" "$1" "$address"
    printf '"Spec":{"CAConfig":{"ForceRotate":%s},"Dispatcher":{"HeartbeatPeriod":%s}}}' "${2:-0}" "$4"
  } >"$run/response"
}

# start_hidden <address> <rotations of the CA>
start_hidden() {
  write_start "$1" "$2" 2378 0
  [[ $(api POST /swarm/init "$run/response") == 200 ]] || give_up "could not start from the backup: $(<"$run/engine-response")"
}

# restore_state <address>: loads the backup whose URL is in $run/response, and replaces it by the call that makes it a swarm
# with one manager. Raft keeps the manager's old address, so this machine must have it too. The kernel sends overlay traffic
# from the primary address, and other nodes must expect it there: https://github.com/moby/moby/issues/53004
#
# Workers try the addresses of all lost managers until they find this one. Swarm starts their tasks again if that takes longer
# than six heartbeats, 30 seconds, after the manager's start. So the manager starts again, with longer
# heartbeats: https://github.com/moby/swarmkit/blob/master/manager/dispatcher/nodes.go (AddUnknown). The engine applies Spec,
# with the usual period, after that start.
#
# Until its last start, it listens on a port that no worker knows. Meanwhile, enroll removes the services that must not start.
restore_state() {
  local url folder=$root/var/lib/docker heartbeat rotations
  rotations=$(header apiarist-rotations)
  url=$(<"$run/response")
  log "restoring the swarm's state"
  add_address "$1"
  rm -rf "$folder/swarm"
  printf 'url = "%s"\n' "$url" | curl -sS -f -m 300 -K - | tar -C "$folder" -xz ||
    give_up 'could not load the backup'
  start_hidden "$1" "$rotations"
  heartbeat=$(docker info --format '{{printf "%d" .Swarm.Cluster.Spec.Dispatcher.HeartbeatPeriod}}') ||
    give_up 'could not read the heartbeat'
  docker swarm update --dispatcher-heartbeat 30s >/dev/null || give_up 'could not prolong the heartbeat'
  start_hidden "$1" "$rotations"
  request_until_final restored || give_up "could not prepare the restored swarm: ${reason:-}"
  write_start "$1" "$rotations" 2377 "$heartbeat"
}
