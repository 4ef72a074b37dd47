#!/bin/sh
# Runs HAProxy with the routes of the cluster's services, and reloads it when they change. The working directory has
# routes.cfg, the last valid routes, and haproxy.cfg, which HAProxy reads.
set -u

# ingress.yml sets a variable to nothing if its user has not set it.
for name in MAXCONN BALANCE TIMEOUT_CLIENT TIMEOUT_SERVER TIMEOUT_TUNNEL; do
  [ -n "$(printenv "$name")" ] || unset "$name"
done

# The routes read these. Routers of earlier versions lack them, and keep smaller values.
# Larger buffers cost CPU for each request: measure with `./apiarist bench router`.
export DRAIN_SECONDS=3600 BUFFER_BYTES=40960 MAX_HEADERS=256

# Makes a list of HAProxy for each secret dfp_users_NAME, which has users as name:password,name:password. The label
# usersSecret=NAME uses it. /dev/shm is in memory, so no password is on a disk.
users=${TMPDIR:-/dev/shm}/users.cfg
for secret in "$(dirname "$ROUTES_TOKEN_FILE")"/dfp_users_*; do
  [ -f "$secret" ] || continue
  echo "userlist ${secret##*/}"
  { cat "$secret" && echo; } | tr , '\n' | sed -n "s/'/'\\\\''/g
    s/^[[:space:]]*\([[:alnum:]_.@+-]\{1,\}\)[[:space:]]*:[[:space:]]*\(.*[^[:space:]]\)[[:space:]]*\$/  user \1 insecure-password '\2'/
    s/insecure-password '\(\$[1256][aby]*\$[^']*\)'\$/password '\1'/
    /^  user /p"
done >"$users"

# Replaces routes.cfg if there are new routes and HAProxy accepts them. Their entity tag is a part of their hash. The
# request also carries the headers $report and $recent with counters, if there are any.
report='' recent=''
pull() {
  tag="$(sha256sum routes.cfg 2>/dev/null | cut -c 1-32)"
  if ! timeout 10 wget -q -O new.cfg --header "If-None-Match: \"$tag\"" ${report:+--header "$report"} \
    ${recent:+--header "$recent"} \
    --header "Authorization: Bearer $(cat "$ROUTES_TOKEN_FILE")" "$WEBHOOK_URL/v1/routes?format=haproxy" 2>errors; then
    grep -v ' 304 ' errors >&2
    return 1
  fi
  haproxy -c -q -f new.cfg && mv new.cfg routes.cfg
}

# sample WORDS COLUMNS prints the time and these columns of HAProxy's statistics, as "100.25 web=0/7,api=0/0,". It takes the
# backends that haproxy.cfg names after the WORDS, and prints nothing without them.
sample() {
  sed -n "s/^$1 \(.*\)/^\1,BACKEND,/p" haproxy.cfg >counted
  address=$(sed -n '/^frontend request\.counters$/{n;s/.* //p;}' haproxy.cfg)
  [ -s counted ] && [ -n "$address" ] || return 0
  counters=$(timeout 3 wget -q -O - "http://$address/;csv" | grep -f counted | cut -d , -f "1,$2" | sed 's/,/=/' | tr ',\n' '/,')
  [ -z "$counters" ] || echo "$(cut -d ' ' -f 1 /proc/uptime) $counters"
}

# header NAME SAMPLE... prints a report, if all samples exist.
header() {
  name=$1
  shift
  for each; do [ -n "$each" ] || return 0; done
  echo "$name: $(cat /proc/sys/kernel/hostname) $*"
}

addresses() { timeout 2 getent ahostsv4 "$1" 2>/dev/null | sed -n 's/[[:space:]]*STREAM.*//p'; }

# Docker's DNS server drops a task before that task gets the signal to stop.
working_routers() { [ -z "${ROUTERS:-}" ] || addresses "$ROUTERS"; }

count() { echo "$1" | grep -c .; }

now() { cut -d . -f 1 /proc/uptime; }

is_healthy() { timeout 5 wget -q -O /dev/null "http://$1:$(sed -n '/^  bind/{s/.*://p;q;}' haproxy.cfg)/.apiarist/health"; }

# Notes all routers. One that has gone stays in the list until it should be back.
restart_seconds=150 # stop_grace_period in ingress.yml must cover this and the waits in leave()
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

# Fails the load balancer's health check first, answers requests until no new ones arrive, and stops.
leave() {
  trap '' TERM USR1
  await_turn
  # The last process has no newer one to pass requests to: see LongConnections.java.
  sed 's/^  monitor-uri.*/&\n  monitor fail if TRUE/; s/^\(  acl has_successor\) .*/\1 always_false/' routes.cfg >haproxy.cfg
  for _ in 1 2 3 4 5 6 7 8 9 10; do # HAProxy ignores the signal while it starts or reloads
    kill -USR2 "$proxy"
    sleep 1
    is_healthy 127.0.0.1 || break
  done
  sleep "$LEAVE_SECONDS"
  kill -USR1 "$proxy"
  { sleep 60 && kill "$proxy"; } & # open connections would keep the node without a router for DRAIN_SECONDS
  wait "$proxy"
  exit 0
}

trap 'exit 0' TERM USR1
until pull || [ -s routes.cfg ]; do sleep 1; done
cp routes.cfg haproxy.cfg
haproxy -W -db -f "$users" -f haproxy.cfg &
proxy=$!
trap leave TERM USR1 # HAProxy's images set USR1 as their stop signal
turn=0 requests='' responses='' second='' third='' newest=''
while kill -0 "$proxy"; do
  sleep 5 &
  wait $!
  watch_routers
  first=$second second=$third third=$newest
  newest=$(sample '# count' 8) # stot
  recent=$(header X-Apiarist-Recent "$first" "$second" "$third" "$newest")
  case $((turn % 6)) in
    0)
      earlier=$requests
      requests=$newest
      report=$(header X-Apiarist-Requests "$earlier" "$requests")
      ;;
    1)
      earlier=$responses
      # hrsp_5xx, req_tot and act: the servers that pass their check. cut cannot change the order of columns.
      responses=$(sample backend 20,44,49 | sed 's|=\([0-9]*\)/\([^,]*\)|=\2/\1|g')
      report=$(header X-Apiarist-Responses "$earlier" "$responses")
      ;;
    *) report= ;;
  esac
  turn=$((turn + 1))
  if pull; then
    turn=0 requests='' responses='' newest='' # a reload resets the counters
    cp routes.cfg haproxy.cfg
    kill -USR2 "$proxy"
  fi
done
wait "$proxy"
