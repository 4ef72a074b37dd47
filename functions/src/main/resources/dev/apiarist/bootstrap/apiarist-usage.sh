#!/bin/bash
# Reports what the node and its containers use. It reads the kernel's files and never asks the engine, so it also works while
# the engine hangs. DynamoUsageReports describes a report.
: "${root?}"
. ./lib.sh
. ./disk.sh
. ./watch.sh

export LC_ALL=C
table=@USAGE_TABLE@
interval=@USAGE_INTERVAL@ # seconds
cgroups=$root/sys/fs/cgroup
# Only in the local cloud, where /proc describes the host: the share of its CPUs that the node really has.
percent=${APIARIST_CPU_PERCENT:-}

declare -A before=() # the last reading of each counter
kills=()             # "<container> <uptime>", the newest last
last_kill=-1         # its time in the kernel's log
offset=0             # the seconds that AWS's clock is ahead of the node's

# read_uptime: sets $now to the hundredths of a second since the boot.
read_uptime() {
  read -r now _ <"$root/proc/uptime"
  now=$((10#${now/./}))
}

# read_cpu <folder>: sets $cpu to the microseconds that a container has used. Fails if the container has ended.
read_cpu() {
  if [[ $1 == "$cgroups"/memory/* ]]; then
    read -r cpu <"$cgroups/cpuacct/${1#"$cgroups/memory/"}/cpuacct.usage" && cpu=$((cpu / 1000))
  else
    read -r _ cpu <"$1/cpu.stat"
  fi
}

# read_container <folder>: sets $cpu, $memory to the bytes that the kernel cannot reclaim or has swapped out, and $cache to those
# of recently used files. Fails if the container has ended.
# https://docs.kernel.org/admin-guide/cgroup-v2.html#memory-interface-files
read_container() {
  local lines swap=0
  read_cpu "$1" || return
  if [[ -e $1/memory.current ]]; then
    read -r memory <"$1/memory.current" || return
    [[ ! -e $1/memory.swap.current ]] || read -r swap <"$1/memory.swap.current"
  else
    read -r memory <"$1/memory.usage_in_bytes" || return
  fi
  read -r -d '' lines <"$1/memory.stat"
  # With cgroup v1 the last pair is the total with child groups.
  [[ $lines =~ .*[^a-z]inactive_file\ ([0-9]+).[a-z_]*active_file\ ([0-9]+) ]] || return
  cache=${BASH_REMATCH[2]} memory=$((memory - BASH_REMATCH[1]))
  # Cached file names and inodes. Only cgroup v2 tells them from the kernel's other memory.
  [[ ! $lines =~ slab_reclaimable\ ([0-9]+) ]] || cache=$((cache + BASH_REMATCH[1]))
  [[ ! $lines =~ total_swap\ ([0-9]+) ]] || swap=${BASH_REMATCH[1]}
  [[ ! $lines =~ swapcached\ ([0-9]+) ]] || swap=$((swap - BASH_REMATCH[1])) # these pages are in both places
  memory=$((memory - cache + swap))
  ((memory > 0)) || memory=0
} 2>/dev/null

# note_kills <uptime>: adds the new kills for lack of memory to $kills. They come from the kernel's log, because a container's
# cgroup disappears with its main process.
note_kills() {
  local line pattern='^\[ *([0-9]+)\.([0-9]{6})\].* oom-kill:.*task_memcg=[^,]*([0-9a-f]{12})[0-9a-f]{52}(\.scope)?[,/]'
  while read -r line; do
    if [[ $line =~ $pattern ]] && ((10#${BASH_REMATCH[1]}${BASH_REMATCH[2]} > last_kill)); then
      last_kill=$((10#${BASH_REMATCH[1]}${BASH_REMATCH[2]}))
      [[ ${kills[*]} == *"${BASH_REMATCH[3]}"* ]] || kills+=("${BASH_REMATCH[3]} $1")
    fi
  done < <(dmesg | grep oom-kill:)
  ((${#kills[@]} <= 10)) || kills=("${kills[@]: -10}")
}

# list_kills <uptime>: adds the kills of the last ten minutes to $report.
list_kills() {
  local lines count=0
  read -r -d '' lines <"$root/proc/vmstat"
  [[ ! $lines =~ oom_kill\ ([0-9]+) ]] || count=${BASH_REMATCH[1]}
  ((count == ${before[kills]:-0})) || note_kills "$1"
  counters[kills]=$count
  [[ -n ${before[time]:-} ]] || kills=() # they may be months old
  while ((${#kills[@]})) && (($1 - ${kills[0]#* } > 60000)); do kills=("${kills[@]:1}"); done
  for lines in "${kills[@]}"; do report+=";${lines% *} killed"; done
}

# list_volumes: adds the block volumes to $report. Their folder for containers exists only while they are mounted.
list_volumes() {
  local blocks inodes size folder mounted=("$root"/var/lib/apiarist/volumes/*/apiarist-data)
  [[ ${mounted[0]} != *'*'* ]] || return 0
  while IFS=' %' read -r blocks inodes size folder; do
    folder=${folder%/*}
    [[ ! $blocks$inodes$size =~ ^[0-9]+$ ]] || report+=";volume ${folder##*/} $blocks $inodes $size"
  done < <(df --block-size=1M --output=pcent,ipcent,size,file "${mounted[@]}" 2>/dev/null)
}

# measure: sets $report to the use since the last call. Times are hundredths of a second.
measure() {
  local now elapsed folder id cpu memory cache top=$cgroups maximum=memory.max all_cpu=0 all_memory=0
  local disk lines total available limit user nice system irq softirq steal
  local -A counters=()
  read_uptime
  report='' measured=$EPOCHSECONDS at='' folders=()
  elapsed=$((now > ${before[time]:-0} ? now - ${before[time]:-0} : 1))
  [[ -e $cgroups/cgroup.controllers ]] || top+=/memory maximum=memory.limit_in_bytes
  # The names of the systemd driver and of the cgroupfs driver.
  for folder in "$top"/{*,*/*}/{docker-*.scope,????????????????????????????????????????????????????????????????}; do
    read_container "$folder" || continue
    id=${folder##*[/-]} id=${id:0:12}
    counters[$id]=$cpu folders[$id]=$folder
    ((cpu >= ${before[$id]:-cpu + 1})) || continue # it is new, or was restarted
    cpu=$(((cpu - ${before[$id]}) * 10 / elapsed / ${percent:-100}))
    report+=";$id $cpu $((memory >> 20)) $((cache >> 20))"
    all_cpu=$((all_cpu + cpu)) all_memory=$((all_memory + memory))
  done
  # Stolen time counts as used: a burstable instance without credits has no more to give.
  read -r _ user nice system _ _ irq softirq steal _ <"$root/proc/stat"
  counters[time]=$now counters[node]=$((user + nice + system + irq + softirq + steal))
  if [[ -z $percent ]]; then
    { read -r _ total _ && read -r _ && read -r _ available _; } <"$root/proc/meminfo"
    read -r -d '' lines <"$root/proc/meminfo"
    [[ ! $lines =~ SwapCached:\ +([0-9]+).*SwapTotal:\ +([0-9]+).*SwapFree:\ +([0-9]+) ]] ||
      available=$((available + BASH_REMATCH[1] - BASH_REMATCH[2] + BASH_REMATCH[3]))
    ((available > 0)) || available=0
    # Containers are killed at the limit of their slice (memory.sh), whatever else is free. So the node's reserve counts as used.
    if [[ -e $top/apps.slice/$maximum ]] && read -r limit <"$top/apps.slice/$maximum" && [[ $limit != max ]]; then
      limit=$((limit > all_memory ? (limit - all_memory) >> 10 : 0))
      ((available < limit)) || available=$limit
    fi
    all_cpu=$((1000 * (counters[node] - ${before[node]:-0}) / elapsed)) all_memory=$(((total - available) << 10))
  fi
  report="$((all_cpu > 0 ? all_cpu : 0)) $((all_memory >> 20))$report"
  list_kills "$now"
  disk=$(measure_disk) report+=${disk:+;disk $disk}
  list_volumes
  before=()
  for id in "${!counters[@]}"; do before[$id]=${counters[$id]}; done
}

# post <service> <url> <curl's options>: sets $answer, and corrects $offset. Fails unless AWS accepts the request.
post() {
  local time
  answer=$(printf '%s\n' "$config" | curl -sSi -m 10 -K - --aws-sigv4 "aws:amz:$region:$1" -w '\n%{http_code}' "${@:3}" "$2/" 2>&1)
  if [[ $answer =~ $'\n'[Dd]ate:\ ([^$'\r']*) ]] && time=$(date -d "${BASH_REMATCH[1]}" +%s); then
    offset=$((time - EPOCHSECONDS))
    ((${offset#-} > 10)) || offset=0 # the time that a response may take
  fi
  [[ $answer == *$'\n200' ]]
}

# send <rises>: replaces this instance's item, and sets $answer to the old one. Its key is the value of aws:userid, and its role
# may write no other.
# The variables AWS_ENDPOINT_URL_* select a different cloud, such as an emulator.
send() {
  # New credentials appear at least five minutes before the old ones expire.
  if ((SECONDS >= ${renewal:-0})); then
    answer='the metadata service gave no credentials'
    config=$(credentials) || return
    renewal=$((SECONDS + 240))
  fi
  if [[ -z ${key:-} ]]; then
    post sts "${AWS_ENDPOINT_URL_STS:-https://$token_service}" --data 'Action=GetCallerIdentity&Version=2011-06-15' &&
      [[ $answer =~ \<UserId\>([A-Za-z0-9:-]+)\< ]] || return
    key=${BASH_REMATCH[1]}
  fi
  at=${at:-$((measured + offset))} # an early report repeats the last regular one, with its time
  printf '{"TableName":"%s","ReturnValues":"ALL_OLD","Item":{"pk":{"S":"%s"},"at":{"N":"%s"},"expiresAt":{"N":"%s"},%s}}' \
    "$table" "$key" "$at" $((at + 3600)) "\"use\":{\"S\":\"$report$1\"},\"thresholds\":{\"S\":\"$thresholds\"}" >"$run/request"
  post dynamodb "${AWS_ENDPOINT_URL_DYNAMODB:-https://dynamodb.${token_service#sts.}}" --data-binary "@$run/request" \
    -H 'content-type: application/x-amz-json-1.0' -H 'x-amz-target: DynamoDB_20120810.PutItem'
}

# send_report <rises>: sends $report, and takes new thresholds from the response. Logs only the first of several failures.
send_report() {
  if send "$1"; then
    [[ -z ${failing:-} ]] || log 'reporting again'
    failing=''
    adopt_thresholds "$answer"
  else
    [[ -n ${failing:-} ]] || log "could not report: $(printf '%s' "${answer##*$'\r\n\r\n'}" | printable)"
    failing=yes renewal=0 key='' # the instance may have another role
    return 1
  fi
}

# report_usage: drops a report that it cannot send.
report_usage() {
  measure
  while watch_for "$interval"; do
    measure
    find_rises
    send_report "$rises" || :
  done
}

report_usage
