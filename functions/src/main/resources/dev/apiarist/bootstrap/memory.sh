#!/bin/bash
# Keeps memory for the engine and the system, by a limit on the cgroup of all containers. A part of the node script.
: "${root?}" "${role?}" "${instance?}"

# An operator sets this variable for one run: docs/runbook.md. A typo is no failure of the node, so enroll gets no report.
[[ ${APIARIST_MEMORY_RESERVE:-on} =~ ^(on|off)$ ]] || { log 'APIARIST_MEMORY_RESERVE must be on or off' && exit 2; }

# In MiB. The engine, containerd, systemd and the kernel need this much with their programs' pages. Without those pages they wait
# for the disk, and miss Swarm's heartbeats. A worker adds 2 % of its memory, for the shims and networks of more containers.
# The class MemoryReserves predicts the result for new workers.
worker_reserve=448
manager_reserve=768
slice_unit=/etc/systemd/system/apps.slice

# has_own_cgroup: whether the image chooses the cgroup of containers. The engine does not start if a flag and daemon.json both do.
has_own_cgroup() {
  [[ $daemon_json == *'"cgroup-parent"'* ]] ||
    grep -qs '^[^#]*--cgroup-parent' "$root"/etc/{default,sysconfig}/docker "$root"/{etc,usr/lib}/systemd/system/docker.service{,.d/*.conf}
}

# is_configured: whether an earlier boot has configured the engine. An image may have the settings of another instance.
is_configured() { grep -qsF "\"apiarist.instance=$instance\"" "$root/etc/docker/daemon.json"; }

# uses_slice: whether the engine's stored settings put containers into the slice.
uses_slice() { grep -qs '"cgroup-parent": *"apps\.slice"' "$root/etc/docker/daemon.json"; }

# is_reserve_switched_off: the user data may set $memory_reserve (MachineSettings). That of version 0.4 never does.
is_reserve_switched_off() { [[ ${memory_reserve:-} == off ]]; }

# gets_reserve: a worker's first boot decides, and later boots keep the result. Its tasks may have grown to need that memory.
gets_reserve() {
  if [[ -n ${APIARIST_MEMORY_RESERVE:-} ]]; then
    [[ $APIARIST_MEMORY_RESERVE == on ]]
  elif is_configured; then
    uses_slice
  else
    ! is_reserve_switched_off || return 1
  fi
}

# reserve_memory: sets $reserve to the MiB that containers cannot get. It stays empty on a worker whose user data or image rules
# out a reserve. MemoryReserves then expects none on the group's next nodes either, which it does not conclude from 0.
reserve_memory() {
  local total options=''
  total=$(sed -n 's/^MemTotal: *\([0-9]*\) kB$/\1/p' "$root/proc/meminfo") || return
  if [[ $role == manager ]]; then
    # With managers.availability: active, applications run here too. EngineConfiguration puts them into the slice.
    options=$'CPUWeight=10\n'
    reserve=$((total / 1024 > manager_reserve ? manager_reserve : 0))
  elif has_own_cgroup; then
    is_reserve_switched_off ||
      warning+='its image sets cgroup-parent, so it keeps no memory for the system: remove that, or set memoryReserve: false. '
    return 0
  elif ! gets_reserve; then
    is_reserve_switched_off || reserve=0
    if uses_slice; then rm -f "$root$slice_unit"; fi
    return 0
  else
    reserve=$((worker_reserve + total / 1024 / 50))
    ((reserve <= total / 2048)) || reserve=$((total / 2048))
  fi
  ((reserve == 0)) || options+="MemoryMax=$((total - reserve * 1024))K"$'\n'
  # With its default dependencies, systemd would end all containers as soon as a shutdown begins (systemd.slice(5)).
  if ! write_file "$slice_unit" 644 $'[Unit]\nDefaultDependencies=no\n[Slice]\n'"$options"; then
    is_configured && uses_slice && [[ -f $root$slice_unit ]] || return
    warning+='it keeps its former limit for the memory of containers. '
  fi
  [[ $role == manager ]] || daemon_json='{"cgroup-parent":"apps.slice",'${daemon_json:1}
}

# is_engine_unprepared: whether an earlier node script has configured the engine that runs this node's tasks.
is_engine_unprepared() { [[ ! -d $root/run/apiarist-prepare ]] && is_engine_running && [[ $(swarm_state) != inactive ]]; }

# configure_memory: a running engine loads new labels, but keeps its cgroup. So its node stays out of date until the next boot.
configure_memory() {
  local reserve=''
  reserve_memory || { reserve='' warning+='it cannot keep memory for the system. '; }
  if is_engine_unprepared; then
    daemon_json=$(sed -E 's/"apiarist\.node-script=[0-9]+"/"apiarist.node-script=2"/' <<<"$daemon_json")$'\n'
  elif [[ -n $reserve ]]; then
    daemon_json=${daemon_json/\"apiarist.node-script=/\"apiarist.memory-reserve=$reserve\",\"apiarist.node-script=}
  fi
}
