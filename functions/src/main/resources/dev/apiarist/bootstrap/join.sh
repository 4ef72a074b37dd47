#!/bin/bash
# Joins the swarm, or creates it. A part of the node script.
: "${root?}" "${run?}" "${instance?}" "${role?}" "${deadline?}" "${started?}"

manager_marker=/etc/apiarist/manager # contains the ID of an instance that became a manager
action=''                            # what enroll has last told this machine to do

# leave: clears a failed attempt to join, so that the next one can start. The managers may already
# count this machine as a member, in which case leaving could cost the quorum. So a manager asks first.
leave() {
  if [[ $role == manager ]]; then
    if [[ $(cat "$root$manager_marker" 2>/dev/null) == "$instance" ]]; then
      give_up "this manager has lost its membership ($1): leaving would destroy its copy of the swarm's data"
    fi
    request_until_final leave ",\"node\":\"$(node_id)\"" || give_up "cannot clear a failed attempt to join ($1): $reason"
  fi
  log "clearing a failed attempt to join ($1)"
  api POST '/swarm/leave?force=1' >/dev/null
}

# join_once: requests the body of a join or init call from enroll and sends it to the engine.
join_once() {
  local status
  request_until_final join || give_up "could not join the swarm: $reason"
  action=$(header apiarist-action)
  case $action in
    init | join) ;;
    restore) restore_state "$(header apiarist-address)" && return ;;
    *) give_up "enroll returned the unknown action '$action'" ;;
  esac
  status=$(api POST "/swarm/$action" "$run/response")
  rm -f "$run/response"
  [[ $status == 200 ]] && return 0
  reason="swarm $action: HTTP $status $(printable <"$run/engine-response" 2>/dev/null || :)"
  log "$reason"
  return 1
}

# wait_for_state: waits up to 16 s while the engine is still joining. Prints its state.
wait_for_state() {
  local state try
  for ((try = 0; try < 8; try++)); do
    state=$(swarm_state)
    [[ $state == pending || -z $state ]] || break
    sleep 2
  done
  printf '%s' "$state"
}

join_swarm() {
  local state pause=2
  while :; do
    state=$(wait_for_state)
    case $state in
      active) break ;;
      '') reason='the engine does not answer' ;;
      locked) give_up "the engine is locked: turn off the swarm's autolock" ;;
      *)
        if [[ $role == manager && $state == pending ]]; then
          # The engine ends in the state active or error. Leaving is not safe until then.
          reason='the engine is still trying to join'
        else
          [[ $state == inactive ]] || leave "$state"
          if join_once; then continue; fi
        fi
        ;;
    esac
    ((SECONDS < deadline)) || give_up "$reason"
    sleep "$pause"
    pause=$((pause < 30 ? pause * 2 : 30))
  done
  ! is_hidden || give_up 'its restore was interrupted'
}

confirm_join() {
  local word=joined
  [[ $action != init ]] || word=initialised
  [[ -n $action ]] || seconds='' # it had joined before
  warning=$(printf '%s' "${warning% }" | printable)
  request_until_final "$word" ",\"warning\":\"$warning\",\"started\":$started,\"seconds\":{${seconds%,}}" ||
    give_up "the engine is in a swarm, but the managers did not confirm it: $reason"
  [[ $role == worker ]] || write_file "$manager_marker" 600 "$instance"
}
