#!/usr/bin/env bash
# The commands of one guest. Guest.java runs them in the guest's folder, and sets these variables.
set -euo pipefail
: "${instance:?}" "${address:?}" "${gateway:?}" "${link:?}" "${disk:?}" "${memory:?}" "${imds:?}" "${ecr:?}" "${registry:?}"

in_link() { nsenter --net="$link" "$@"; }

# filter <-A, -I or -D> <rule>: for the packets that the guest sends.
filter() { in_link iptables -w -t mangle "$1" PREROUTING -i tap0 "${@:2}"; }

# The guest's only cable ends in the network namespace $link, which has no default route and no NAT. It forwards to the other
# machines, and to the ports that are bound to the gateway's address: those of this local cloud.
connect() {
  local port
  in_link ip route del default
  in_link ip tuntap add tap0 mode tap
  in_link sysctl -qe net.ipv6.conf.all.disable_ipv6=1 net.ipv4.ip_forward=1 net.ipv4.conf.{tap0,eth0}.proxy_arp=1 \
    net.ipv4.neigh.{tap0,eth0}.proxy_delay=0
  filter -A ! -d "$subnet" -m recent --set --rdest || : # only for packets.log
  filter -A ! -d "$subnet" -j DROP
  in_link iptables -w -t mangle -N sources
  in_link iptables -w -t mangle -A sources -j DROP # as on EC2. The host would send its answer elsewhere
  filter -A -j sources
  filter -A ! -d "$gateway" -j ACCEPT
  filter -A -p tcp ! --syn -j ACCEPT
  for port in $(ss -Hltn | grep -oP "[ :]\\Q$gateway\\E]?:\\K[0-9]+" | sort -u); do filter -A -p tcp --dport "$port" -j ACCEPT; done
  filter -A -j DROP
  in_link ip link set tap0 up
  assign "$address"
}

# assign <address>: lets the guest receive and send packets with this address.
assign() {
  in_link iptables -w -t mangle -I sources -s "$1" -j RETURN
  in_link ip route add "$1/32" dev tap0
}

# The host name is as long as on Amazon Linux.
create_disks() {
  printf 'instance-id: %s\nlocal-hostname: ip-%s.ec2.internal\n' "$instance" "${address//./-}" >meta-data
  printf '{version: 2, ethernets: {eth0: {addresses: [%s], routes: [{to: 0.0.0.0/0, via: %s}]}}}\n' \
    "$address/${subnet#*/}" "$gateway" >network-config
  genisoimage -quiet -output seed.disk -volid cidata -joliet -rock user-data meta-data network-config
  qemu-img create -q -f qcow2 -F raw -b "$disk" root.disk
}

# Starts QEMU with a paused CPU. It speaks QMP on standard input and output, and ends with its input, so also if the test is killed.
# The root disk is as fast as gp3. The priority keeps the local cloud's functions from starving the guest.
run() {
  local options=(rootwait rw console=ttyS0 loglevel=5 net.ifnames=0 ds=nocloud systemd.ssh_auto=no systemd.getty_auto=no)
  options+=("root=UUID=$(blkid --probe -s UUID -o value "$disk")") # a volume may become the first NVMe disk
  # For a slow CPU. Without norandmaps, QEMU translates a program again at each start.
  options+=(norandmaps mitigations=off init_on_alloc=0 cryptomgr.notests audit=0 no_timer_check tsc=reliable nowatchdog)
  options+=(systemd.default_{timeout_start,device_timeout}_sec=900 systemd.service_watchdogs=0 systemd.show_status=error)
  options+=("systemd.setenv="{APIARIST_IMDS,AWS_EC2_METADATA_SERVICE_ENDPOINT}"=$imds" "systemd.setenv=AWS_ENDPOINT_URL_ECR=$ecr")
  options+=("systemd.setenv=\"DOCKER_OPTS=--dns=127.0.0.1 --insecure-registry=$registry\"")
  exec nice -n -5 nsenter --net="$link" qemu-system-x86_64 -accel "${accelerator:?}" -machine pc -cpu qemu64 -smp 1 -m "$memory" \
    -nodefaults -display none -S -qmp stdio -kernel "${disk%/*}/kernel" -initrd "${disk%/*}/initrd" -append "${options[*]}" -device virtio-rng-pci \
    -drive file=root.disk,format=qcow2,if=none,id=root,cache=unsafe,throttling.iops-total=3000,throttling.bps-total=131072000 \
    -device nvme,drive=root,serial=root -drive file=seed.disk,format=raw,if=virtio,readonly=on \
    -netdev tap,id=net,ifname=tap0,script=no,downscript=no -device virtio-net-pci,netdev=net,romfile= \
    -chardev file,id=console,path=console.log,append=on -serial chardev:console \
    -chardev file,id=journal,path=journal.log,append=on -device virtio-serial-pci,max_ports=2 -device virtconsole,chardev=journal \
    < <(echo '{"execute": "qmp_capabilities"}' && cat && echo '{"execute": "quit"}')
}

# Commands share a connection, because a new one costs the guest seconds.
run_ssh() {
  exec ssh -F none -i "${disk%/*}/key" -o IdentitiesOnly=yes -o IdentityAgent=none -o BatchMode=yes -o StrictHostKeyChecking=no \
    -o UserKnownHostsFile=/dev/null -o LogLevel=error -o KexAlgorithms=curve25519-sha256 -o ConnectTimeout=60 \
    -o ServerAliveInterval=60 -o ControlMaster=auto -o ControlPath=ssh -o ControlPersist=300 "$@"
}

# Prints the number of packets for other networks. packets.log gets their addresses.
count_outside() {
  in_link iptables -w -t mangle -nvxL PREROUTING | tee packets.log | awk '$3 == "DROP" && $NF ~ /^!/ { print $1 }'
  in_link sed 's/^src=/to /' /proc/net/xt_recent/DEFAULT >>packets.log || :
}

case "$1" in
  create)
    subnet="$(in_link ip -4 route show dev eth0 scope link | cut -d ' ' -f 1)"
    connect
    create_disks
    ;;
  assign) assign "$2" ;;
  run) run ;;
  ssh) run_ssh "root@$address" "$2" ;;
  end-ssh) run_ssh -O exit "$address" ;;
  block) filter -I -d "$gateway" -p tcp --dport "$2" -j DROP ;;
  unblock) filter -D -d "$gateway" -p tcp --dport "$2" -j DROP ;;
  count-outside) count_outside ;;
  *) echo "guest.sh: unknown command $1" >&2 && exit 64 ;;
esac
