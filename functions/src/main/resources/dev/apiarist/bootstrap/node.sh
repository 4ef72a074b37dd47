#!/bin/bash
# Apiarist's node script. The enroll function renders it for one instance, and the loader sources it.
# It uses request_until_final and send_boot_log of the loader, which may be that of any earlier version.
# Every step can run again and changes nothing on a complete node.
set -Eeuo pipefail
: "${run:?this script is run by the loader}" "${region:?}" "${log_group:?}" "${container_log_group?}"

instance=@INSTANCE@
role=@ROLE@
address=@ADDRESS@
docker_version=@DOCKER_VERSION@ # how the engine's version starts; may be empty
data_port=@DATA_PORT@
daemon_json=@DAEMON_JSON@
daemon_json_for_cloudwatch=@DAEMON_JSON_FOR_CLOUDWATCH@
volume_driver=@VOLUME_DRIVER@ # empty if the cluster has no block volumes
roles=@ROLES@ # the ARNs of the roles for containers, as JSON; empty if the node needs no program for them
registry_authorities=@REGISTRY_AUTHORITIES@
node_env=@NODE_ENV@
environment=@ENVIRONMENT@
secondary_addresses=@SECONDARY_ADDRESSES@
authority=@AUTHORITY@
timeout=${APIARIST_TIMEOUT:-@TIMEOUT_SECONDS@}
warm=@WARM@ # set in a warm pool: enroll lets this machine join only after it was stopped and started again

deadline=$((SECONDS + timeout))
started=$((EPOCHSECONDS - SECONDS)) # of the loader
seconds=''                          # of each step, as JSON members
last=0                              # when the last step ended
root=${APIARIST_ROOT:-}
socket=$root/run/docker.sock
changed='' # set when a file of the engine's configuration has changed
warning='' # features that do not work on this node

. ./lib.sh
. ./ecs.sh
. ./packages.sh
. ./restore.sh
. ./certificate.sh
. ./settings.sh
. ./memory.sh
. ./kernel.sh
. ./engine.sh
. ./pull.sh
. ./join.sh
. ./programs.sh

# give_up <reason>: reports to enroll why this machine cannot become a node, and exits.
give_up() {
  trap - ERR
  local why
  why=$(printf '%s' "$1" | printable)
  log "giving up: $why"
  deadline=$((SECONDS + 60))
  request_until_final failed ",\"reason\":\"$why\"" || :
  exit 1
}
trap '((BASH_SUBSHELL)) || give_up "line $LINENO of the node script failed: $BASH_COMMAND"' ERR

# step_done <name>: notes how long a step took, for the journal.
step_done() {
  seconds+="\"$1\":$((SECONDS - last)),"
  last=$SECONDS
}

# write_file <path> <mode> <content>: replaces a file atomically if its content differs.
write_file() {
  local target=$root$1
  if [[ -f $target && $(cat "$target" && printf .) == "$3." ]]; then
    chmod "$2" "$target"
    return 0
  fi
  (umask 022 && mkdir -p "${target%/*}") &&
    printf '%s' "$3" >"$target.new" &&
    chmod "$2" "$target.new" &&
    mv -f "$target.new" "$target" || return
  changed=yes
  log "wrote $1"
}

has_systemd() { [[ -d $root/run/systemd/system ]]; }

step_done configuration
log "setting up $instance as a $role"
if has_systemd; then mask_ecs; fi
install_packages
step_done packages
write_file /etc/apiarist/node.env 644 "$node_env"
write_file /etc/apiarist/environment 644 "$environment"
install_logs
install_usage @PROGRAM_USAGE@
if [[ -n $roles ]]; then install_roles; else remove_service apiarist-roles; fi
[[ -z $container_log_group ]] || log_to_cloudwatch
changed=''
merge_settings
if has_systemd; then
  configure_memory
  install_engine_hooks || warning+='it is not prepared for reboots. '
  raise_open_files || warning+='its containers may get only 1,024 open files. '
fi
while read -r -d '#' registry certificate; do
  write_file "/etc/docker/certs.d/$registry/ca.crt" 644 "$certificate"
done <<<"$registry_authorities"
write_file /etc/docker/daemon.json 644 "$daemon_json"
configure_unit
[[ -z $volume_driver ]] || install_volume_driver
if [[ $role == manager ]]; then
  certify
  for secondary in $secondary_addresses; do add_address "$secondary"; done
fi
load_modules
# The user data may set $sysctls (MachineSettings).
[[ -z ${sysctls:-} ]] || write_file /etc/apiarist/sysctls 644 "$sysctls" || warning+='it cannot store its sysctls. '
tune_kernel
isolate_networks
start_engine
[[ -z $volume_driver ]] || api GET /volumes >/dev/null
check_engine
step_done engine
if [[ $role == worker && $(swarm_state) == inactive ]]; then start_pulls; fi
[[ -z $warm ]] || wait_for_images # it is stopped soon after it asks to join
install_loader_service
join_swarm
wait_for_images # until the confirmation, the controller leaves the node paused
confirm_join
install_service apiarist-prune 'removes old containers and images' @PROGRAM_PRUNE@
if [[ $role == manager ]]; then
  install_service apiarist-events 'wakes the controller when services or nodes change' @PROGRAM_EVENTS@
  install_service apiarist-gossip "reconnects nodes to the overlay networks' gossip" @PROGRAM_GOSSIP@
  install_service apiarist-backup "backs up the swarm's state when it is due" @PROGRAM_BACKUP@
fi
allow_docker_over_ssh || log "./apiarist connect and exec cannot reach this $role"
log "$instance has joined as a $role"
