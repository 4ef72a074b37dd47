#!/usr/bin/env bash
# The first process of a user-mode Linux machine, whose kernel gives values to "docker stats". Its argument is the version of
# cgroups. It runs /shared/apiarist-usage and the command in /shared/command, and writes their results to that folder.
# shellcheck source=user-mode-linux.sh
. /test/user-mode-linux.sh
if [[ $1 == 2 ]]; then
  mount -t cgroup2 cgroup /sys/fs/cgroup
else
  mount -t tmpfs cgroup /sys/fs/cgroup
  while read -r name _ _ enabled; do
    [[ $enabled == 1 ]] || continue
    mkdir "/sys/fs/cgroup/$name"
    mount -t cgroup -o "$name" cgroup "/sys/fs/cgroup/$name"
  done <<<"$(</proc/cgroups)"
fi
mount -t tmpfs tmpfs /var/lib/docker

# The machine has no network. This answers in place of the metadata service, STS and DynamoDB.
cat >/tmp/bin/curl <<'SH'
#!/bin/bash
case $* in
  *PutItem*) sed -E 's/.*"use":\{"S":"([^"]*).*/\1\n/' /run/request >>/run/reports && printf '{}\n200' ;;
  *GetCallerIdentity*) printf '<UserId>AROA1:i-00000001</UserId>\n200' ;;
  *) echo '{"AccessKeyId":"a","SecretAccessKey":"b","Token":"c"}' ;;
esac
SH
chmod +x /tmp/bin/curl
touch /run/reports

# await_reports <count>
await_reports() {
  local wanted=$(($(wc -l </run/reports) + $1))
  until (($(wc -l </run/reports) >= wanted)); do sleep 1; done
}

run_engine --host unix:///run/host-1.sock --bridge none --iptables=false --ip6tables=false --storage-driver vfs >/tmp/dockerd.log 2>&1 &
docker() { command docker --host unix:///run/host-1.sock "$@"; }
await docker info
programs=(/usr/bin/{sh,dd,sleep})
mapfile -t libraries < <(ldd "${programs[@]}" | grep -o '/[^ :]*\.so[^ :]*' | sort -u)
tar -chP --transform 's|^/||' "${programs[@]}" "${libraries[@]}" | docker import - probe >/dev/null

# start <name> <option> <script>
start() { docker run --pull=never --detach --network none --volume /var/tmp:/files --name "$1" "$2" probe sh -c "$3" >"/shared/$1"; }
# It holds 50 MiB in memory, and writes as much to a file.
start heap --memory=500m 'dd if=/dev/zero bs=50M count=1 | { dd bs=1 count=1 of=/dev/null
  dd if=/dev/zero of=/files/large bs=10M count=5 conv=fsync && : >/files/written && sleep 999; }'
until [[ -e /var/tmp/written ]]; do sleep 0.5; done
start busy --cpus=0.2 'while :; do :; done'
run=/run root='' enroll=none imds=none region=none bash /shared/apiarist-usage &
await_reports 1 # it ignores kills before its start
start killed --memory=20m 'exec dd if=/dev/zero of=/dev/null bs=100M count=1'
docker wait killed >/dev/null

mapfile -t command </shared/command
command "${command[@]}" >/shared/stats

kill -STOP "$(</run/docker.pid)"
await_reports 2
tail -n 1 /run/reports >/shared/report
