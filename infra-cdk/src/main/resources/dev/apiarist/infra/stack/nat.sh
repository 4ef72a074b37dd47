#!/bin/bash
# The first boot of the NAT instance. It tells CloudFormation whether the instance forwards, and if not, why.
set -Eeuo pipefail
readonly SIGNAL_URL='@SIGNAL_URL@' LOG=/var/log/apiarist-nat.log
exec 3>&1 >"$LOG" 2>&1

# signal STATUS REASON [COMMAND...]: the command runs curl.
signal() {
  "${@:3}" -fsS --max-time 10 --retry 5 --retry-all-errors -X PUT -H 'Content-Type:' "$SIGNAL_URL" \
    --data-binary "{\"Status\": \"$1\", \"Reason\": \"$2\", \"UniqueId\": \"nat\", \"Data\": \"\"}"
}

fail() {
  cat "$LOG" >&3
  signal FAILURE "the NAT instance cannot $step: $(tail -n 2 "$LOG" | tr -c '[:alnum:]:/.,=_-' ' ' | cut -c 1-300)" curl
}
trap fail ERR

# Another dnf can delete the downloads during the first boot: https://github.com/aws/aws-cdk/issues/36717
step='install iptables'
for _ in 1 2 3 4 5 6; do
  if command -v iptables >/dev/null || timeout 90 dnf install --assumeyes --quiet iptables-nft; then break; fi
  sleep 5
done
command -v iptables >/dev/null

# The rule names no interface, because their names differ: https://github.com/aws/aws-cdk/issues/29720
# The security group admits only the VPC. With 1 GiB of memory, Linux would track only about 8,000 connections.
step='start its service'
cat >/etc/systemd/system/apiarist-nat.service <<'UNIT'
[Unit]
Description=Forward the traffic of the private subnets
After=network.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=iptables -t nat -A POSTROUTING ! -o lo -j MASQUERADE
ExecStart=sysctl net.ipv4.ip_forward=1 net.netfilter.nf_conntrack_max=131072

[Install]
WantedBy=multi-user.target
UNIT
systemctl enable --now apiarist-nat.service

# The signal of success leaves from a network of its own, so it arrives only if the instance forwards.
step='forward a request'
host=${SIGNAL_URL#*//}
address=$(getent ahostsv4 "${host%%[:/]*}" | sed -n '1s/ .*//p')
ip netns add probe
ip link add probe type veth peer name outside netns probe
ip address add 192.0.2.1/30 dev probe
ip link set probe up
ip -netns probe address add 192.0.2.2/30 dev outside
ip -netns probe link set outside up
ip -netns probe route add default via 192.0.2.1
signal SUCCESS 'it forwards' ip netns exec probe curl --connect-to "::$address:"
trap - ERR
ip netns delete probe
