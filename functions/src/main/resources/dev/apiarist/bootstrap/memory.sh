#!/bin/bash
# Keeps memory for the engine and the system, by a limit on the cgroup of all containers. A part of the node script.
: "${root?}" "${role?}"

# In MiB. The engine, containerd, systemd and the kernel need this much with their programs' pages. Without those pages they wait
# for the disk, and miss Swarm's heartbeats. A worker adds 2 % of its memory, for the shims and networks of more containers.
# The class MemoryReserves predicts the result for new workers.
worker_reserve=448
manager_reserve=768

# has_own_cgroup: whether the image chooses the cgroup of containers. The engine does not start if a flag and daemon.json both do.
has_own_cgroup() {
  [[ $daemon_json == *'"cgroup-parent"'* ]] ||
    grep -qs '^[^#]*--cgroup-parent' "$root"/etc/{default,sysconfig}/docker "$root"/{etc,usr/lib}/systemd/system/docker.service{,.d/*.conf}
}

# reserve_memory: sets $reserve to the MiB that containers cannot get. The user data may set $memory_reserve (MachineSettings).
reserve_memory() {
  local total options=''
  total=$(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' "$root/proc/meminfo") || return
  if [[ $role == manager ]]; then
    # With managers.availability: active, applications run here too. EngineConfiguration puts them into the slice.
    options=$'CPUWeight=10\n'
    reserve=$((total / 1024 > manager_reserve ? manager_reserve : 0))
  elif [[ ${memory_reserve:-} == off ]]; then
    return 0
  elif has_own_cgroup; then
    warning+='its image sets cgroup-parent, so it keeps no memory for the system: remove that, or set memoryReserve: false. '
    return 0
  else
    reserve=$((worker_reserve + total / 1024 / 50))
    ((reserve <= total / 2048)) || reserve=$((total / 2048))
  fi
  ((reserve == 0)) || options+="MemoryMax=$((total - reserve * 1024))K"$'\n'
  # With its default dependencies, systemd would end all containers as soon as a shutdown begins (systemd.slice(5)).
  write_file /etc/systemd/system/apps.slice 644 $'[Unit]\nDefaultDependencies=no\n[Slice]\n'"$options" || return
  [[ $role == manager ]] || daemon_json='{"cgroup-parent":"apps.slice",'${daemon_json:1}
}

# is_engine_unprepared: whether an earlier node script has configured the engine that runs this node's tasks.
is_engine_unprepared() { [[ ! -d $root/run/apiarist-prepare ]] && is_engine_running && [[ $(swarm_state) != inactive ]]; }

# configure_memory: a running engine loads new labels, but keeps its cgroup. So its node stays out of date until the next boot.
configure_memory() {
  local reserve=0
  reserve_memory || { reserve=0 warning+='it cannot keep memory for the system. '; }
  if is_engine_unprepared; then
    daemon_json=$(sed -E 's/"apiarist\.node-script=[0-9]+"/"apiarist.node-script=2"/' <<<"$daemon_json")$'\n'
  elif ((reserve)); then
    daemon_json=${daemon_json/\"apiarist.node-script=/\"apiarist.memory-reserve=$reserve\",\"apiarist.node-script=}
  fi
}
