#!/bin/bash
# Reconnects nodes to the gossip, in which engines exchange the names and addresses of tasks. A manager that restarts in a recovery
# leaves it, and no worker calls that manager again. New nodes would then find no task on the old ones, although all are Ready:
# https://github.com/docker/for-linux/issues/495
: "${root?}"
. ./lib.sh

port=7947
setting="\"network-diagnostic-port\":$port,"
answered='' # missing nodes that need no further call, for example because they gossip under another address

get() { curl -s -f -m 20 --noproxy '*' --unix-socket "$root/run/docker.sock" "http://engine$1"; }

# ingress_network: prints the ID of the network that every node has. Users can give it another name.
ingress_network() {
  get /networks | grep -oE '"Id":"[a-z0-9]+"|"Ingress":true' | grep -m 1 -B 1 Ingress | sed -n 's/"Id":"\(.*\)"/\1/p' | grep . || echo ingress
}

# members: prints a line for each node, except for managers that a recovery has left out of Raft. One that runs and cannot rejoin
# is cut off, and would tell its peers that the workers have failed. Node.isManagerOutsideRaft makes the same test.
members() {
  get /nodes | sed 's/"Spec":{/\n/g' | sed '/"ManagerStatus":{/b; /"Role":"manager","Availability"/d'
}

# missing: prints the addresses of the nodes that may be running, and are no peers of this engine.
missing() {
  local peers
  peers=$(get "/networks/$(ingress_network)") || return 0
  members | grep -oE '"Status":\{"State":"(ready|unknown)"[^}]*"Addr":"[1-9][0-9.]*' | while read -r node; do
    [[ $peers == *"\"IP\":\"${node##*\"}\""* ]] || printf '%s\n' "${node##*\"}"
  done
}

# reconfigure <command of sed>: only the engine's diagnostic server can join a peer. It listens on the loopback address
# (moby/moby daemon/reload.go).
reconfigure() { sed -i "$1" "$root/etc/docker/daemon.json" && kill -HUP "$(<"$root/run/docker.pid")"; }

close_port() { ! grep -qF "$setting" "$root/etc/docker/daemon.json" || reconfigure "1s/$setting//"; }

# call <address>: prints the address if that fails. A failure has the status 200 too.
call() {
  local answer
  answer=$(curl -sS -m 15 --noproxy '*' --retry 3 --retry-max-time 10 --retry-connrefused "http://127.0.0.1:$port/join?members=$1" 2>/dev/null)
  log "joining the gossip of $1: $(printable <<<"${answer:-no answer}")"
  [[ $answer == OK* ]] || printf '%s\n' "$1"
}

call_all() {
  local peer
  reconfigure "1s/{/{$setting/"
  for peer in $1; do call "$peer" & done
  wait
  close_port
}

# reconnect: gives a new node ten seconds to join by itself. One answer brings back all peers of that node.
reconnect() {
  local nodes failed
  nodes=$(missing)
  [[ -z $nodes ]] || nodes=$(sleep 10 && missing | grep -xF "$nodes")
  answered=$(grep -xF "$nodes" <<<"$answered")
  nodes=$(grep -vxF "$answered" <<<"$nodes" | head -n 30)
  [[ -n $nodes ]] || return 0
  failed=$(call_all "$nodes")
  answered+=$'\n'$(grep -vxF "$failed" <<<"$nodes")
  [[ -z $failed ]] || request_once gossip ",\"unreached\":\"${failed//$'\n'/ }\"" >/dev/null
}

keep_connected() {
  close_port
  while :; do
    for _ in {1..10}; do
      reconnect
      sleep 30
    done
    answered='' # a node may have joined and left again between two looks
  done
}

keep_connected
