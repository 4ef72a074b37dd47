#!/usr/bin/env bash
# Functions of ./apiarist that install Debian packages, and that start, share and stop a Docker engine.

readonly STATE="${APIARIST_STATE:-/var/lib/apiarist}" # files of the Docker engine that this script starts as root
readonly CACHE="${APIARIST_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/apiarist}" # cache of node images, see node-image.sh

on_debian() { [[ -r /etc/debian_version ]] && command -v apt-get >/dev/null; }

# apt-cache also succeeds, without output, for a name that other packages only mention.
has_package() { [[ -n "$(apt-cache show "$1" 2>/dev/null)" ]]; }

# Installs missing Debian packages. Without root, fails with the command to run.
need_packages() {
  local package missing=()
  for package in "$@"; do
    [[ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" == installed ]] || missing+=("$package")
  done
  [[ ${#missing[@]} -gt 0 ]] || return 0
  [[ "$(id -u)" -eq 0 ]] || fail "Debian packages are missing: ${missing[*]}" "sudo apt-get install --no-install-recommends ${missing[*]}"
  say "installing ${missing[*]}"
  mkdir -p "$STATE"
  { apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "${missing[@]}"; } \
    >"$STATE/apt.log" 2>&1 || fail "Could not install ${missing[*]}." "See $STATE/apt.log"
}

docker_answers() { docker version >/dev/null 2>&1; }

# All checkouts share the engine. Every command that uses it holds a shared lock on file descriptor 7 until it ends.
# A command that gets the lock exclusively may stop the engine if no other containers run.
hold_engine() {
  exec 7>&- # inherited from a calling ./apiarist
  until [[ "$STATE/users" -ef /dev/fd/7 ]]; do # repeat if the file was removed together with an engine
    if [[ "$(id -u)" -eq 0 ]]; then
      mkdir -p "$STATE"
      exec 7>>"$STATE/users" || continue
    elif [[ -r "$STATE/users" ]]; then
      exec 7<"$STATE/users"
    else
      return 0 # this script has not started an engine
    fi
    flock --shared 7
  done
}

find_docker() {
  leave_the_swarm
  # The context of a cluster, from `./apiarist connect`, leads to one of its managers.
  [[ "$(docker context inspect --format '{{.Endpoints.docker.Host}}' 2>/dev/null)" != ssh://*.apiarist ]] || export DOCKER_CONTEXT=default
  hold_engine
  if docker_answers; then return; fi
  [[ -z "${DOCKER_HOST:-}" ]] ||
    fail "DOCKER_HOST is $DOCKER_HOST, and no Docker engine answers there." "Start it, or unset DOCKER_HOST."
  [[ ! -S /var/run/docker.sock || -w /var/run/docker.sock ]] ||
    fail "You have no permission to use Docker (/var/run/docker.sock)." "sudo usermod -aG docker $(id -un), then log in again"
  [[ "$(id -u)" -eq 0 ]] ||
    fail "No Docker engine answers." "Start Docker, or run this as root on Debian or Ubuntu to have it installed and started."
  if ! command -v dockerd >/dev/null || ! command -v docker >/dev/null; then
    on_debian || fail "Docker is not installed." "https://docs.docker.com/engine/install/"
    need_packages docker.io
    # Since Debian 13, the client is a separate package.
    if ! command -v docker >/dev/null && has_package docker-cli; then need_packages docker-cli; fi
    command -v docker >/dev/null || fail "The docker command is not on the PATH."
  fi
  if [[ -d /run/systemd/system ]]; then
    say "starting Docker"
    systemctl start docker || fail "Docker does not start." "journalctl -u docker"
  else
    start_engine
  fi
  docker_answers || fail "Docker does not answer:" "$(docker version 2>&1 | tail -n 1)"
}

# Starts an engine on machines without systemd. `down` stops it.
start_engine() {
  local attempt engine='' log="$STATE/dockerd.log"
  exec 8>"$STATE/lock"
  flock 8
  if ! docker_answers && ! pidof dockerd >/dev/null; then
    say "starting dockerd (log: $log)"
    rm -f "$STATE/dockerd.pid"
    setsid dockerd --pidfile "$STATE/dockerd.pid" >"$log" 2>&1 </dev/null 7>&- 8>&- &
    engine=$!
  fi
  for ((attempt = 0; attempt < 120; attempt++)); do
    if docker_answers; then
      exec 8>&-
      return
    fi
    [[ -z "$engine" ]] || kill -0 "$engine" 2>/dev/null || fail "dockerd stopped:" "$(tail -n 3 "$log")"
    sleep 0.25
  done
  fail "dockerd does not answer after 30 s." "See $log"
}

# Stops the engine that start_engine has started, unless other containers run on it.
stop_engine() {
  [[ "$(id -u)" -eq 0 ]] || return 0
  local pid
  pid="$(cat "$STATE/dockerd.pid" 2>/dev/null || true)"
  if [[ -n "$pid" && "$(cat "/proc/$pid/comm" 2>/dev/null)" == dockerd ]]; then
    if [[ -n "$(docker ps --quiet)" ]]; then
      say "other containers run on this Docker engine: it stays up"
      return
    fi
    say "stopping dockerd"
    kill "$pid"
    timeout 30 tail --sleep-interval=0.2 --pid="$pid" --follow /dev/null ||
      fail "dockerd (process $pid) does not stop." "See $STATE/dockerd.log"
  fi
  rm -f "$STATE"/{dockerd.pid,dockerd.log,apt.log,lock,users}
  rmdir "$STATE" 2>/dev/null || true
}

# release_engine [--purge]: stops the engine after `down`. With --purge, also removes the node images.
release_engine() {
  if [[ -e "$STATE/users" ]] && ! flock --exclusive --nonblock 7; then
    say "another checkout uses this Docker engine: it stays up, with its node images"
    return
  fi
  local images
  mapfile -t images < <(docker images --quiet --no-trunc --filter label=dev.apiarist.recipe | sort -u)
  if [[ $# -eq 0 ]]; then
    [[ ${#images[@]} -eq 0 && ! -d "$CACHE" ]] ||
      say "kept for the next start: node images in Docker and $CACHE; $(is_on_path || echo ./)apiarist down --purge removes both"
  elif [[ -n "$(docker ps --quiet --filter name=^apiarist-)" ]]; then
    say "another checkout's cluster is running: the node images are kept"
  else
    [[ ${#images[@]} -eq 0 ]] || docker rmi --force "${images[@]}" >/dev/null || say "Docker could not remove all node images"
    rm -rf --one-file-system "$CACHE"/{node[-.]*,validated}
    rmdir "$CACHE" 2>/dev/null || true
  fi
  stop_engine
}
