#!/bin/bash
# Runs ./apiarist-usage for $1 seconds of a made-up clock, for WatchProgramTest. It reads these files, with one line for each:
#   load/<container>  second: the container's CPU, or -1 if it has ended
#   thresholds        report: the JSON of newThresholds, "-" for none, or "deny"
#   statuses          wake: enroll's status and retry-after, or "hang"
# The file events/<second> is a script for that second. The file calls gets a line for each report, wake and pause.
# shellcheck disable=SC2034,SC2317 # the program uses these variables and functions
root=$PWD run=$PWD/run enroll=enroll imds=imds region=none
machine_seconds=$1 uptime=0 wall=1800000000 delays=0
declare -A used=()
unset EPOCHREALTIME EPOCHSECONDS SECONDS

# advance <seconds>: lets the containers run, and writes the kernel's files.
advance() {
  local second file id load
  for ((second = 0; second < $1 + delays; second++)); do
    ((uptime < machine_seconds)) || { : >released && wait && exit 0; }
    for file in load/*; do
      id=${file#*/}
      mapfile -t -s "$uptime" -n 1 load <"$file"
      used[$id]=$((${used[$id]:-0} + load[0] * 1000))
      printf -v file 'sys/fs/cgroup/docker/%s%052d/cpu.stat' "$id" 0
      if ((load[0] < 0)); then : >"$file"; else echo "usage_usec ${used[$id]}" >"$file"; fi
    done
    uptime=$((uptime + 1)) wall=$((wall + 1))
    # shellcheck source=/dev/null
    [[ ! -e events/$uptime ]] || . "events/$uptime"
  done
  delays=0 SECONDS=$uptime EPOCHSECONDS=$wall EPOCHREALTIME=$wall.000000
  echo "$((uptime + 100)).00 0.00" >proc/uptime
}

sleep() {
  echo "$uptime sleep $1" >>calls
  advance "$1"
}

# A read with a timeout is a pause. A wake ends within it, unless it hangs.
# shellcheck disable=SC2162 # the caller gives the options
read() {
  [[ $1 == -rt ]] || { builtin read "$@"; return; }
  grep -qx hang statuses || wait
  echo "$uptime pause $2" >>calls
  advance "${2%.*}"
}

# next <file>: prints and removes its first line.
next() { sed -i -e '1{w /dev/stdout' -e 'd}' "$1"; }

curl() {
  local line
  case $* in
    *PutItem*)
      echo "$uptime report $(<run/request)" >>calls
      line=$(next thresholds)
      case $line in
        deny) printf '{}\n400' ;;
        - | '') printf '{}\n200' ;;
        *) printf '{"Attributes":{"newThresholds":%s,"use":{"S":"0 0"}}}\n200' "$line" ;;
      esac
      ;;
    *' enroll')
      echo "$uptime wake $(<"$run/request")" >>calls
      while grep -qx hang statuses && [[ ! -e released ]]; do command sleep 0.1; done
      line=$(next statuses)
      [[ $line != *' '* ]] || echo "Retry-After: ${line#* }" >"$run/headers"
      line=${line%% *}
      printf %s "${line:-200}"
      ;;
    *GetCallerIdentity*) printf '<UserId>AROA1:i-00000001</UserId>\n200' ;;
    *instance-id) printf i-00000001 ;;
    *) echo '{"AccessKeyId":"a","SecretAccessKey":"b","Token":"c"}' ;;
  esac
}

mkdir -p run proc sys/fs/cgroup
touch .dockerenv sys/fs/cgroup/cgroup.controllers proc/{stat,meminfo,vmstat}
for file in load/*; do
  folder=sys/fs/cgroup/docker/${file#*/}$(printf %052d 0)
  mkdir -p "$folder"
  echo 'usage_usec 0' >"$folder/cpu.stat"
  echo 0 >"$folder/memory.current"
  printf 'anon 0\ninactive_file 0\nactive_file 0\n' >"$folder/memory.stat"
done
advance 0
# shellcheck source=/dev/null
. "$root/apiarist-usage"
