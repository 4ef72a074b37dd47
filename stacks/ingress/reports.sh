# shellcheck shell=sh disable=SC2154,SC2016 # entrypoint.sh sets the variables, and awk reads the columns
# What a router tells the webhook about its requests. A part of entrypoint.sh. A report is one line, with counters as HAProxy has
# them: see CounterSamples.java and ActivityReport.java.

# statistics FILE [OPTIONS] saves those of HAProxy as CSV, without unused servers. It fails unless they are complete.
statistics() {
  read -r address <"$scratch/address" && timeout 3 wget -q -O "$1" "http://$address/;csv;no-maint${2:-}"
}

# Notes what the reports of a new process cover. Its counters begin at zero.
begin_reports() {
  sed -n '/^frontend request\.counters$/{n;s/.* //p;}' haproxy.cfg | replace "$scratch/address"
  sed -n 's/^# count //p' haproxy.cfg | replace "$scratch/counted"
  sed -n 's/^backend \(.*\)\.waiting$/\1\n\1.waiting/p' haproxy.cfg | replace "$scratch/sleepers"
  now >"$scratch/since"
  turn=0 requests='' responses='' newest=''
}

# rows STATISTICS NAMES prints the rows of the backends that the file NAMES lists.
rows() { [ -s "$2" ] && awk -F , 'FILENAME == ARGV[1] { wanted[$0]; next } $1 in wanted' "$2" "$1"; }

# sample COUNTERS reads rows, and prints the time and the counters of each backend, as "100.25 web=0/7,api=0/0,".
sample() {
  awk -F , -v time="$(cut -d ' ' -f 1 /proc/uptime)" '$2 == "BACKEND" { printf "%s%s=%s,", (n++ ? "" : time " "), $1, '"$1"' }'
}

# report NAME PART... prints a report, if all its parts exist.
report() {
  name=$1
  shift
  for each; do [ -n "$each" ] || return 0; done
  echo "X-Apiarist-$name: $(cat /proc/sys/kernel/hostname) $*"
}

# After a reload, an old process keeps its streams, and the statistics lack them.
has_old_process() { [ "$(workers | grep -c .)" -gt 1 ]; }

# activity STATISTICS prints the report about the services that may sleep. The columns are scur and lastsess. A backend's own open
# requests do not count, because a rule may be about to refuse them.
activity() {
  [ -s "$scratch/sleepers" ] || return 0
  if has_old_process; then now >"$scratch/since"; fi
  read -r since <"$scratch/since" || return 0
  report Activity "$(($(now) - since))" "$(rows "$1" "$scratch/sleepers" |
    awk -F , '$2 == "BACKEND" { $5 = 0 } $2 == "BACKEND" || $56 != -1 { printf "%s=%s/%s,", $1, $5, $56 }')"
}

# Prints the reports of one turn. Those about half a minute come in every sixth.
turn_reports() {
  first=${second:-} second=${third:-} third=$newest newest=''
  statistics "$scratch/all.csv" || return 0
  newest=$(rows "$scratch/all.csv" "$scratch/counted" | sample '$8') # stot
  report Recent "$first" "$second" "$third" "$newest"
  activity "$scratch/all.csv"
  case $((turn % 6)) in
    0)
      report Requests "$requests" "$newest"
      requests=$newest
      ;;
    1)
      earlier=$responses
      responses=$(sample '$44 "/" $49 "/" $20' <"$scratch/all.csv") # hrsp_5xx, req_tot and act
      report Responses "$earlier" "$responses"
      ;;
  esac
  turn=$((turn + 1))
}

is_request_waiting() {
  [ -s "$scratch/sleepers" ] && statistics - ';scope=.waiting' | cut -d , -f 2,56 | grep -q '^asleep,[0-2]$'
}

# send_activity FILE sends only that report, with FILE as its workspace.
send_activity() { statistics "$1.csv" && activity "$1.csv" >"$1" && ask /dev/null --post-file "$1"; }

# Reports at once when a request waits for a sleeping service. It runs in a process of its own, so that no reload delays it.
watch_sleepers() {
  while sleep 1 && kill -0 "$proxy" 2>/dev/null; do
    if is_request_waiting; then
      send_activity "$scratch/wake"
      sleep 4
    fi
  done
}

# A router that leaves still gets requests.
keep_reporting() {
  while [ -s "$scratch/sleepers" ] && sleep 5 && kill -0 "$proxy" 2>/dev/null; do send_activity "$scratch/leaving"; done
}
