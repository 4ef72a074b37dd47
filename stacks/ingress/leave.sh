# shellcheck shell=sh disable=SC2154 # entrypoint.sh sets the variables
# How a router stops without losing a request. A part of entrypoint.sh.

addresses() { timeout 2 getent ahostsv4 "$1" 2>/dev/null | sed -n 's/[[:space:]]*STREAM.*//p'; }

# Docker's DNS server drops a task before that task gets the signal to stop.
working_routers() { [ -z "${ROUTERS:-}" ] || addresses "$ROUTERS"; }

count() { echo "$1" | grep -c .; }

is_healthy() { timeout 5 wget -q -O /dev/null "http://$1:$(sed -n '/^  bind/{s/.*://p;q;}' haproxy.cfg)/.apiarist/health"; }

# Notes all routers. One that has gone stays in the list until it should be back.
restart_seconds=150 # stop_grace_period in ingress.yml must cover this and the waits in leave(), but may cut the last
routers='' working='' back_by=0
watch_routers() {
  before=$(count "$working")
  working=$(working_routers)
  [ "$(count "$working")" -ge "$before" ] || back_by=$(($(now) + restart_seconds))
  if [ "$(count "$working")" -ge "$(count "$routers")" ] || [ "$(now)" -ge "$back_by" ]; then routers=$working; fi
}

must_wait() { [ "$(count "$routers")" -gt 1 ] && [ "$(now)" -lt "$back_by" ] && [ -z "$(working_routers)" ]; }

# Of the routers that still serve, the one whose address sorts last stays.
another_stays() {
  own=$(echo "$routers" | grep -x -F "$(addresses "$(cat /proc/sys/kernel/hostname)")") || return 1
  for other in $routers; do
    # shellcheck disable=SC3012 # dash and BusyBox can compare texts
    if [ "$other" \> "$own" ] && must_wait && is_healthy "$other"; then return 0; fi
  done
  return 1
}

# After a change of the leader or of a node, Swarm stops outdated routers without waiting for their turn (moby/swarmkit
# orchestrator/global). So one of them serves until another has restarted.
await_turn() {
  back_by=$(($(now) + restart_seconds))
  must_wait || return 0
  sleep 3 # a router that has just begun to leave still looks healthy
  another_stays || while must_wait; do sleep 1; done
}

# The last process has no newer one to pass requests to: see LongConnections.java.
fail_health_check() {
  prepare_reload 's/^  monitor-uri.*/&\n  monitor fail if TRUE/; s/^\(  acl has_successor\) .*/\1 always_false/'
  for _ in 1 2 3; do # HAProxy ignores the signal while it starts or reloads
    kill -USR2 "$proxy"
    for _ in 1 2 3 4 5; do
      sleep 1
      is_healthy 127.0.0.1 || return 0
    done
  done
}

# A process that stops resolves no names, so it would find no task for a waiting request. One waits for 25 seconds.
await_wakes() {
  for _ in 1 2 3 4 5; do
    if is_request_waiting; then sleep 5; else return 0; fi
  done
}

# Fails the load balancer's health check first, answers requests until no new ones arrive, and stops.
leave() {
  trap '' TERM USR1
  keep_reporting &
  await_turn
  fail_health_check
  sleep "$LEAVE_SECONDS"
  await_wakes
  kill -USR1 "$proxy"
  { sleep 60 && kill "$proxy"; } & # open connections would keep the node without a router for DRAIN_SECONDS
  wait "$proxy"
  exit 0
}
