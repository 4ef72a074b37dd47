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

# ask FILE [HEADER [HEADER [HEADER]]] saves the routes, unless they are those of routes.cfg. Their entity tag is a part of their hash.
# The headers carry reports, and may be empty.
ask() {
  tag="$(sha256sum routes.cfg 2>/dev/null | cut -c 1-32)"
  timeout 10 wget -q -O "$1" --header "If-None-Match: \"$tag\"" ${2:+--header "$2"} ${3:+--header "$3"} ${4:+--header "$4"} \
    --header "Authorization: Bearer $(cat "$ROUTES_TOKEN_FILE")" "$WEBHOOK_URL/v1/routes?format=haproxy" 2>errors && return
  grep -v ' 304 ' errors >&2
  return 1
}

# Replaces routes.cfg if there are new routes and HAProxy accepts them.
report='' recent='' activity=''
pull() { ask new.cfg "$report" "$recent" "$activity" && haproxy -c -q -f new.cfg && mv new.cfg routes.cfg; }

# statistics [OPTIONS] prints those of HAProxy as CSV.
statistics() {
  address=$(sed -n '/^frontend request\.counters$/{n;s/.* //p;}' haproxy.cfg)
  [ -z "$address" ] || timeout 3 wget -q -O - "http://$address/;csv${1:-}"
}

# sample WORDS COLUMNS prints the time and these columns of HAProxy's statistics, as "100.25 web=0/7,api=0/0,". It takes the
# backends that haproxy.cfg names after the WORDS, and prints nothing without them.
sample() {
  sed -n "s/^$1 \(.*\)/^\1,BACKEND,/p" haproxy.cfg >counted
  [ -s counted ] || return 0
  counters=$(statistics | grep -f counted | cut -d , -f "1,$2" | as_counters)
  [ -z "$counters" ] || echo "$(cut -d ' ' -f 1 /proc/uptime) $counters"
}

as_counters() { sed 's/,/=/' | tr ',\n' '/,'; }

# header NAME SAMPLE... prints a report, if all samples exist.
header() {
  name=$1
  shift
  for each; do [ -n "$each" ] || return 0; done
  echo "$name: $(cat /proc/sys/kernel/hostname) $*"
}

has_sleepers() { grep -q '^backend .*\.waiting$' haproxy.cfg; }

# Prints the report about services that may sleep: see ActivityReport.java. The columns are scur and lastsess.
read_activity() {
  has_sleepers || return 0
  sed -n 's/^backend \(.*\)\.waiting$/^\1,\n^\1.waiting,/p' haproxy.cfg >sleepers
  header X-Apiarist-Activity "$(($(now) - counts_since))" "$(statistics | grep -f sleepers | cut -d , -f 1,2,5,56 |
    grep -v -e ',FRONTEND,' -e ',BACKEND,' -e ',t[0-9]*,0,-1$' | cut -d , -f 1,3,4 | as_counters)"
}

# After a reload, an old process keeps its streams, and the statistics lack them.
has_old_process() { [ "$(grep -l "^PPid:[[:space:]]*$proxy\$" /proc/[0-9]*/status 2>/dev/null | grep -c .)" -gt 1 ]; }

is_request_waiting() { statistics ';scope=.waiting' | cut -d , -f 2,56 | grep -q '^asleep,[0-2]$'; }

# A signal interrupts `wait`, but not `sleep`.
pause() {
  sleep "$1" &
  wait $!
}

# Takes five seconds, and reports at once when a request waits for a sleeping service.
watch_sleepers() {
  if has_old_process; then counts_since=$(now); fi
  reported=''
  for _ in 1 2 3 4 5; do
    pause 1
    if [ -z "$reported" ] && is_request_waiting; then
      reported=yes
      ask /dev/null "$(read_activity)"
    fi
  done
}

# An old process resolves no names, so a reload would leave the waiting requests without a task. They wait for 25 seconds.
await_wakes() {
  for _ in 1 2 3 4 5; do
    if has_sleepers && is_request_waiting; then watch_sleepers; else return 0; fi
  done
}

# A router that leaves still gets requests.
keep_reporting() {
  while has_sleepers && kill -0 "$proxy" 2>/dev/null; do
    watch_sleepers
    ask /dev/null "$(read_activity)"
  done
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
  keep_reporting &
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
turn=0 requests='' responses='' second='' third='' newest='' counts_since=$(now)
while kill -0 "$proxy"; do
  if has_sleepers; then watch_sleepers; else pause 5; fi
  watch_routers
  first=$second second=$third third=$newest
  newest=$(sample '# count' 8) # stot
  recent=$(header X-Apiarist-Recent "$first" "$second" "$third" "$newest")
  activity=$(read_activity)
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
    await_wakes
    turn=0 requests='' responses='' newest='' counts_since=$(now) # a reload resets the counters
    cp routes.cfg haproxy.cfg
    kill -USR2 "$proxy"
  fi
done
wait "$proxy"
