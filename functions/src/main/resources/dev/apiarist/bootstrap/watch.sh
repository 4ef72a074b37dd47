#!/bin/bash
# Compares the CPU of containers with the controller's thresholds, and reports a rise at once. A part of apiarist-usage.
# Thresholds are entries such as "0123456789ab,ba9876543210 525 wake", joined by ";": the containers of one service, a threshold for
# their mean, and "wake" or "report". Times are hundredths of a second since the boot.
: "${run?}"

thresholds=''
declare -A folders=()                  # the cgroup of each container, from the last regular report
declare -A limits=() actions=()        # the parts of each entry, by its containers
declare -A levels=()                   # of each entry that is above its threshold: the mean of its last two samples
declare -A reported=()                 # of each such entry: its level in its last early report
declare -A readings=()                 # of each watched container: its last counter, or -1
declare -A oldest=() middle=() last=() # its last three samples, or -1
rising=()                              # the entries that caused the last early report
sampled=0 backoff=0 next_report=0 next_wake=0 waker=''

mkdir -p "$run/wake"
exec {silence}<> <(:) || exit # nothing writes to this pipe

# pause <time>: sleeps without starting a process.
pause() {
  local seconds
  (($1 > 0)) || return 0
  printf -v seconds '%d.%02d' $(($1 / 100)) $(($1 % 100))
  read -rt "$seconds" -u "$silence" _ || :
}

# adopt_thresholds <old item as JSON>: uses its newThresholds, if it has any. An invalid text counts as an empty one.
adopt_thresholds() {
  local entry='[0-9a-f]{12}(,[0-9a-f]{12})* (0|[1-9][0-9]{0,7}) (wake|report)' words i
  [[ $1 =~ \"newThresholds\":\ *\{\ *\"S\":\ *\"([^\"]*)\" && ${BASH_REMATCH[1]} != "$thresholds" ]] || return 0
  thresholds=${BASH_REMATCH[1]} limits=() actions=()
  [[ ${#thresholds} -le 32000 && "$thresholds;" =~ ^($entry;)+$ ]] || thresholds=''
  IFS='; ' read -ra words <<<"$thresholds"
  for ((i = 0; i < ${#words[@]}; i += 3)); do limits[${words[i]}]=${words[i + 1]} actions[${words[i]}]=${words[i + 2]}; done
  forget_unwatched
}

# forget_unwatched: keeps only the samples and levels of what the thresholds still name.
forget_unwatched() {
  local id entry watched=${!limits[*]}
  for id in "${!readings[@]}"; do
    [[ $watched == *$id* ]] || unset "readings[$id]" "oldest[$id]" "middle[$id]" "last[$id]"
  done
  for id in ${watched//,/ }; do : "${readings[$id]:=-1}" "${oldest[$id]:=-1}" "${middle[$id]:=-1}" "${last[$id]:=-1}"; done
  for entry in "${!reported[@]}"; do [[ -n ${limits[$entry]:-} ]] || unset "reported[$entry]"; done
}

# sample: adds each watched container's CPU since the last call to its samples.
sample() {
  local id cpu previous divisor
  read_uptime
  divisor=$(((now - sampled) * ${percent:-100})) sampled=$now
  for id in "${!readings[@]}"; do
    read_cpu "${folders[$id]:-/dev/null}" || cpu=-1
    previous=${readings[$id]} readings[$id]=$cpu oldest[$id]=${middle[$id]} middle[$id]=${last[$id]}
    last[$id]=$((previous < 0 || cpu < previous ? -1 : (cpu - previous) * 10 / divisor))
  done
} 2>/dev/null

# find_rises: sets $levels, and sets $rises to the text for a report. An entry is above its threshold if its last three samples
# are, so a spike of five seconds is not. Only containers with three samples count.
find_rises() {
  local entry id a b c count sum_a sum_b sum_c limit text
  levels=() rises=''
  for entry in "${!limits[@]}"; do
    count=0 sum_a=0 sum_b=0 sum_c=0 text=''
    for id in ${entry//,/ }; do
      a=${oldest[$id]} b=${middle[$id]} c=${last[$id]}
      (((a | b | c) >= 0)) || continue
      ((count++, sum_a += a, sum_b += b, sum_c += c))
      text+=";rise $id $((c > b ? c : (b + c) / 2))" # the mean would lag behind a load that still rises
    done
    limit=$((${limits[$entry]} * count))
    if ((sum_a > limit && sum_b > limit && sum_c > limit)); then
      levels[$entry]=$(((sum_b + sum_c) / 2 / count)) rises+=$text
    else
      unset "reported[$entry]"
    fi
  done
}

# report_rises: sends an early report if an entry has passed its threshold, or has risen by another tenth.
report_rises() {
  local entry wakes=''
  rising=()
  for entry in "${!levels[@]}"; do
    ((${levels[$entry]} * 10 > ${reported[$entry]:--1} * 11)) || continue
    rising+=("$entry") reported[$entry]=${levels[$entry]}
    [[ ${actions[$entry]} != wake ]] || wakes=yes
  done
  ((${#rising[@]})) || return 0
  if ! send_report "$rises"; then
    read_uptime
    retry_later "$now"
  elif [[ -n $wakes ]] && ((now >= next_wake)); then
    wake >"$run/wake/result" &
    waker=$!
  else
    backoff=0
  fi
}

# wake: asks enroll to wake the controller, and prints the status, the time and the header retry-after. It runs in the
# background, because enroll may take a minute. The report's credentials save four requests to the metadata service.
wake() {
  local run=$run/wake status
  status=$(send_request load '' "${config:-}" 2>/dev/null)
  read_uptime
  printf '%s\n' "${status: -3} $now $(header retry-after)"
}

# finish_wake: handles the result of the last wake. Fails while that wake is under way.
finish_wake() {
  local status time seconds
  [[ -n $waker ]] || return 0
  ! kill -0 "$waker" 2>/dev/null || return
  waker=''
  read -r status time seconds <"$run/wake/result" || time=$now
  case $status in
    200) backoff=0 ;;
    400 | 403) backoff=0 next_wake=$((time + 60000)) ;; # the functions may be of version 0.6
    *) retry_later "$time" "$seconds" ;;
  esac
}

# retry_later <time of the failure> [<seconds>]: forgets the last early report, and delays the next one. The delay doubles while
# failures follow each other, up to five minutes.
retry_later() {
  local entry least=1000 longest=30000
  for entry in "${rising[@]}"; do unset "reported[$entry]"; done
  [[ ! ${2:-} =~ ^[0-9]{1,3}$ ]] || least=$((10#$2 * 100))
  (($1 - next_report < longest)) || backoff=0
  backoff=$((2 * backoff < longest ? 2 * backoff : longest))
  ((backoff >= least)) || backoff=$least
  next_report=$(($1 + backoff))
}

# find_next_sample: sets $delay to the time until the next multiple of five seconds of the wall clock, so that all nodes report
# a rise at the same moment. A sample may be half a second late or short. Otherwise it waits for the following multiple.
find_next_sample() {
  local clock=$((${EPOCHREALTIME/./} / 10000))
  delay=$((sampled + 450 - now))
  ((delay > -50)) || delay=-50
  delay=$((delay + (500 - (clock + delay) % 500) % 500))
}

# watch_for <seconds>: waits, and meanwhile watches the containers that have thresholds.
watch_for() {
  local now end delay
  [[ -n $thresholds ]] || { sleep "$1"; return; }
  read_uptime
  end=$((now + $1 * 100))
  while find_next_sample && [[ -n $thresholds ]] && ((now < end && now + delay <= end)); do
    pause "$delay"
    sample
    find_rises
    if finish_wake && ((now >= next_report)); then report_rises; fi
    read_uptime
  done
  pause $((end - now))
}
