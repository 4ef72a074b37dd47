#!/usr/bin/env bash
# What the first processes of the user-mode Linux machines share. The console shows the end of each log in /tmp.
trap 'tail -n 15 /tmp/*.log; busybox poweroff -f' EXIT
set -euo pipefail
export PATH=/tmp/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root

mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t devtmpfs dev /dev
for folder in /run /tmp; do mount -t tmpfs tmpfs "$folder"; done
mkdir -p /dev/pts /dev/shm /dev/mqueue /tmp/bin
ln -s /proc/self/fd /dev/fd
mount -t devpts devpts /dev/pts
ln -s /usr/sbin/iptables-legacy /tmp/bin/iptables
echo nameserver 127.0.0.1 >/etc/resolv.conf # fails at once

# run_engine <arguments of dockerd>: dockerd would wait only 15 seconds for a containerd of its own, too few on a busy host
# (moby/moby libcontainerd/supervisor/remote_daemon.go).
run_engine() {
  printf '%s\n' 'version = 2' 'disabled_plugins = ["io.containerd.grpc.v1.cri"]' >/run/containerd.toml
  containerd --config /run/containerd.toml --root /var/lib/docker/containerd &
  await ctr version
  dockerd --containerd /run/containerd/containerd.sock "$@"
  kill "$!"
  wait
}

# await <command>: each wait has the limit of Wait.ENGINES.
await() {
  local deadline=$((SECONDS + 600))
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || { echo "timed out: $*" && exit 1; }
    sleep 1
  done
}
