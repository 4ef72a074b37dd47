#!/bin/bash
# Reconnects nodes to the gossip, in which engines exchange the names and addresses of tasks. A manager that restarts in a recovery
# leaves it, and no worker calls that manager again. New nodes would then find no task on the old ones, although all are Ready:
# https://github.com/docker/for-linux/issues/495
: "${root?}"
. ./lib.sh

port=7947
setting="\"network-diagnostic-port\":$port,"
answered='' # missing nodes that need no further call, for example because they gossip under another address

ask_engine() { timeout 20 docker -H "unix://$root/run/docker.sock" "$@" 2>/dev/null; }

# inspect_all network|node <template>: prints a line for each object.
inspect_all() {
  local ids
  mapfile -t ids < <(ask_engine "$1" ls -q)
  ((${#ids[@]})) && ask_engine "$1" inspect --format "$2" "${ids[@]}"
}

# peers: prints the addresses in this engine's gossip, or fails. Every node has the ingress network, but users can rename it.
peers() {
  local template='{{if .Ingress}}peers: {{range .Peers}}{{.IP}} {{end}}{{end}}'
  ask_engine network inspect --format "$template" ingress | grep ^peers: || inspect_all network "$template" | grep ^peers:
}

# members: prints the state and address of each node, except for managers that a recovery has left out of Raft. One that runs and
# cannot rejoin is cut off, and would tell its peers that the workers have failed. Node.isManagerOutsideRaft makes the same test.
# Docker's client inspects each node with a call of its own, so the answer is kept until the list of nodes changes.
members() {
  local list
  list=$(ask_engine node ls --format '{{.ID}} {{.Status}} {{.ManagerStatus}}' | sort)
  if [[ ! -e $run/list || $list != "$(<"$run/list")" ]]; then
    rm -f "$run/list"
    inspect_all node '{{if or .ManagerStatus (eq .Spec.Role "worker")}}{{.Status.State}} {{.Status.Addr}}{{end}}' >"$run/members" &&
      printf '%s' "$list" >"$run/list"
  fi
  cat "$run/members"
}

# missing: prints the addresses of the nodes that may be running, and are no peers of this engine.
missing() {
  local known address
  known=$(peers) || return 0
  members | grep -E '^(ready|unknown) [1-9][0-9.]*$' | while read -r _ address; do
    [[ $known == *" $address "* ]] || printf '%s\n' "$address"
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
