#!/bin/bash
# Runs before each stop of the engine, which would give tasks only ten seconds: https://github.com/moby/moby/issues/36955
# docs/adr/0174-nodes-outlive-their-tasks.md has the reasons for these steps.
: "${root?}"

role=@ROLE@
data_port=@DATA_PORT@
longest=@STOP_SECONDS@
until_down=20  # seconds; the managers wait for three heartbeats of up to 5.5
before_down=8  # seconds after the cut; two heartbeats of at least 4.5 are still to come
cut_at=''      # the second since which the managers no longer hear of this node's tasks
handled=''     # the IDs of the tasks that have been told to stop

. ./lib.sh
. ./kernel.sh

# keep_volumes: the controller takes the block volumes of a node that is Down by force, unless it knows that they will be released.
keep_volumes() {
  local try
  grep -qs . "$root"/run/apiarist-volumes/*.mounts || return 0
  umask 077
  for try in 1 2 3; do
    [[ $(request_once stopping) != *200 ]] || break
    log "enroll does not know yet that tasks with block volumes are stopping ($try)"
    sleep 1
  done
}

# list_tasks: prints a line "<task> <container> <container's ID>" for each task.
list_tasks() {
  timeout 30 docker ps --filter label=com.docker.swarm.task.id --format '{{.Label "com.docker.swarm.task.id"}} {{.Names}} {{.ID}}'
}

# list_sharing_cgroups: prints the cgroups of the processes that have a writable network file system. A container's cgroup is named after its ID.
# The host's mounts do not tell, because systemd removes them early in a shutdown. The engine is not asked, because one hung container would block it.
list_sharing_cgroups() {
  local lists
  mapfile -t lists < <(grep -lsE '^[^ ]+ [^ ]+ (nfs4?|cifs|smb3|lustre|ceph|fuse\.glusterfs) rw' "$root"/proc/*/mounts)
  grep -hs . /dev/null "${lists[@]/%mounts/cgroup}"
}

# describe_new_tasks: prints a line "<task> <container> shared|unshared [<grace period> [stopping|on-failure]]" for each task that is not handled.
describe_new_tasks() {
  local line new=() cgroups tasks
  while read -r line; do [[ $handled == *" ${line%% *} "* ]] || new+=("$line"); done < <(list_tasks)
  ((${#new[@]})) || return 0
  cgroups=$(list_sharing_cgroups)
  tasks=$(for line in "${new[@]}"; do
    if [[ $cgroups == *"${line##* }"* ]]; then echo "${line% *} shared"; else echo "${line% *} unshared"; fi
  done)
  timeout 30 python3 -I "$root/usr/local/lib/apiarist/grace.py" "$root/var/lib/docker/swarm/worker/tasks.db" "$tasks" || echo "$tasks"
}

# call_container <seconds> <container>/<call>
call_container() {
  curl -sS -m "$1" --noproxy '*' --unix-socket "$root/run/docker.sock" -X POST -o /dev/null "http://engine/containers/$2"
}

# outlasts <seconds> <container>: waits for its exit. 28 is curl's status for a timeout.
outlasts() {
  call_container "$1" "$2/wait"
  (($? == 28))
}

# stop_task <container> <sharing> <grace period> <kind>: Swarm does not wait for the task of a node that is Down. So a task must not outlast that
# moment if its replacement could write the same files. A task that Swarm is already stopping gets no second signal, which many programs
# take as an order to exit at once.
stop_task() {
  local container=$1 sharing=$2 period=$3 kind=$4 end=$longest why='' left
  if [[ -n $cut_at && $sharing == shared ]]; then end=$((cut_at + before_down)) why=', because it can write to a network file system'; fi
  left=$((end > SECONDS ? end - SECONDS : 0))
  ((${period:=$left} <= left)) || period=$left
  log "$container has $period s to stop$why"
  if [[ $kind != stopping ]]; then
    call_container $((period + 5)) "$container/stop?t=$period"
  elif ((period == 0)) || outlasts "$period" "$container"; then
    call_container 5 "$container/kill"
  fi
}

# stop_tasks <descriptions>: stops them in the background. Swarm never replaces a task with on-failure if it hears of its clean exit before the
# node is Down. So the node stays away for that long. If it is not cut off, it leaves the task to the engine, which ends its session first.
stop_tasks() {
  local task container sharing period kind
  while read -r task container sharing period kind && [[ -n $task ]]; do
    handled+=" $task "
    if [[ $kind == on-failure ]]; then
      [[ -n $cut_at ]] || continue
      sleep "$until_down" &
    fi
    stop_task "$container" "$sharing" "$period" "$kind" &
  done <<<"$1"
}

# stop_late_tasks: a task that was assigned before the cut can start at any time, for example after a long pull.
stop_late_tasks() {
  while stop_tasks "$(describe_new_tasks)" && [[ -n $(jobs -rp) ]] && ((SECONDS < longest)); do sleep 2; done
}

log_result() {
  local tasks
  if ! tasks=$(list_tasks); then
    log 'the engine does not list its tasks, so they may get only 10 s'
  elif [[ -n $tasks ]]; then
    log "these tasks still run, and the engine gives them 10 s: ${tasks//$'\n'/, }"
  else
    log 'the tasks have stopped'
  fi
}

# systemd also runs this after the engine has crashed. A request to its socket would then wait for the next engine.
[[ -n ${MAINPID:-} ]] || exit 0
first_tasks=$(describe_new_tasks) # before the cut, after which time is short
# A manager's agent uses no network, and its vote may be needed.
if [[ $role == worker ]] && reject_managers -I; then
  cut_at=$SECONDS
  keep_volumes &
fi
stop_tasks "$first_tasks"
[[ -z $cut_at ]] || stop_late_tasks
wait
log_result
