#!/bin/sh
# Runs HAProxy with the routes of the cluster's services, and reloads it when they change. The working directory has
# routes.cfg, the last valid routes, and haproxy.cfg, which HAProxy reads.
set -u
parts=$(dirname "$0")
scratch=${TMPDIR:-/dev/shm} # in memory, so no password is on a disk
# shellcheck source=reports.sh
. "$parts/reports.sh"
# shellcheck source=leave.sh
. "$parts/leave.sh"

# ingress.yml sets a variable to nothing if its user has not set it.
for name in MAXCONN BALANCE TIMEOUT_CLIENT TIMEOUT_SERVER TIMEOUT_TUNNEL; do
  [ -n "$(printenv "$name")" ] || unset "$name"
done

# The routes read these. Larger buffers cost CPU for each request: measure with `./apiarist bench router`.
export DRAIN_SECONDS=3600 BUFFER_BYTES=40960 MAX_HEADERS=256

now() { cut -d . -f 1 /proc/uptime; }

# replace FILE saves its input, so that no other process reads only a part of it.
replace() { cat >"$1.new" && mv "$1.new" "$1"; }

# A signal interrupts `wait`, but not `sleep`.
pause() {
  sleep "$1" &
  wait $!
}

# ask FILE [OPTIONS] saves the routes, unless they are those of routes.cfg. It fails if the webhook gives neither answer.
# The entity tag of routes is a part of their hash.
ask() {
  tag="$(sha256sum routes.cfg 2>/dev/null | cut -c 1-32)"
  : >"$1"
  answer=$(timeout 10 wget -q -S -O "$@" --header "If-None-Match: \"$tag\"" \
    --header "Authorization: Bearer $(cat "$ROUTES_TOKEN_FILE")" "$WEBHOOK_URL/v1/routes?format=haproxy" 2>&1) && return
  case $answer in *HTTP/1.?' 304'*) return 0 ;; esac
  echo "no routes from the webhook: $(echo "$answer" | grep -m 1 -e HTTP/ -e wget:)" >&2
  return 1
}

# Sends the reports, and replaces routes.cfg if there are new routes and HAProxy accepts them. Routes also come if the webhook
# refuses the reports.
pull() {
  { [ -s "$scratch/reports" ] && ask new.cfg --post-file "$scratch/reports"; } || ask new.cfg || return
  [ -s new.cfg ] && haproxy -c -q -f new.cfg && mv new.cfg routes.cfg
}

proxy=none former_workers=''
workers() { grep -l "^PPid:[[:space:]]*$proxy\$" /proc/[0-9]*/status 2>/dev/null; }

# Whether a process has started since prepare_reload. HAProxy can ignore the signal, or fail to start one.
has_reloaded() {
  for worker in $(workers); do
    case $former_workers in *"$worker"*) ;; *) return 0 ;; esac
  done
  return 1
}

# prepare_reload [SED_SCRIPT] writes haproxy.cfg. Each process takes the next of three addresses: see WaitingBackend.java.
previous_address=127.0.0.2 own_address=127.0.0.3 free_address=127.0.0.4
prepare_reload() {
  if has_reloaded; then
    freed=$previous_address previous_address=$own_address own_address=$free_address free_address=$freed
    former_workers=$(workers)
  fi
  {
    printf 'global\n  setenv PREVIOUS_ADDRESS %s\n  setenv OWN_ADDRESS %s\n' "$previous_address" "$own_address"
    sed "${1:-}" routes.cfg
  } | replace haproxy.cfg
  begin_reports
}

trap 'exit 0' TERM USR1
sh "$parts/users.sh" >"$scratch/users.cfg"
until pull || [ -s routes.cfg ]; do sleep 1; done
prepare_reload
haproxy -W -db -f "$scratch/users.cfg" -f haproxy.cfg &
proxy=$!
watch_sleepers &
# HAProxy's images set USR1 as their stop signal. The router does not leave in the middle of a reload.
is_leaving=''
trap 'is_leaving=yes' TERM USR1
while kill -0 "$proxy"; do
  [ -n "$is_leaving" ] || pause 5
  [ -z "$is_leaving" ] || leave
  watch_routers
  turn_reports >"$scratch/reports"
  if pull; then prepare_reload; fi
  if ! has_reloaded; then
    kill -USR2 "$proxy"
    sleep 1 # until HAProxy has opened the file
  fi
done
wait "$proxy"
