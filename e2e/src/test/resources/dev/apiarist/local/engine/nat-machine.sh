#!/usr/bin/env bash
# nat-machine.sh first|again|blocked: the first process of a user-mode Linux machine that is the NAT instance. Like on EC2, a private
# node and the internet are behind its one interface, and the internet has no route to the node. /etc/systemd is
# kept in /disk, so that `again` is the boot after `first`. In `blocked`, a firewall drops all that is forwarded.
# shellcheck source=user-mode-linux.sh
. /test/user-mode-linux.sh
for module in veth bridge iptable_{filter,nat} xt_MASQUERADE; do busybox modprobe "$module"; done
mount -t tmpfs tmpfs /var/log
mkdir -p /etc/systemd /disk/systemd/system
mount --bind /disk/systemd /etc/systemd

ip link add ens5 type bridge
ip address add 172.30.0.1/24 dev ens5
ip address add 172.31.0.1/24 dev ens5
ip link set ens5 up
ip link set lo up
for peer in node=172.30.0.2 internet=172.31.0.2; do
  ip netns add "${peer%=*}"
  ip link add "${peer%=*}" up master ens5 type veth peer name eth0 netns "${peer%=*}"
  ip -netns "${peer%=*}" address add "${peer#*=}/24" dev eth0
  ip -netns "${peer%=*}" link set eth0 up
done
ip -netns node route add default via 172.30.0.1

ip netns exec internet python3 -u -c '
from http.server import BaseHTTPRequestHandler
from socketserver import TCPServer
class Handler(BaseHTTPRequestHandler):
    def do_PUT(self):
        print("from", self.client_address[0], self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(200)
        self.end_headers()
TCPServer(("", 80), Handler).serve_forever()' 2>/tmp/internet.log &
await bash -c ': </dev/tcp/172.31.0.2/80'

# This machine has no systemd. The stand-in runs the commands of a unit.
cat >/tmp/bin/systemctl <<'SH'
#!/usr/bin/sh
sed -n 's/^ExecStart=//p' "/etc/systemd/system/$3" | sh -e || exit
[ "$BOOT" != blocked ] || iptables -P FORWARD DROP
SH
chmod +x /tmp/bin/systemctl
export BOOT=$1
if [[ "$BOOT" == again ]]; then
  systemctl start --now apiarist-nat.service
else
  sed 's|@SIGNAL_URL@|http://172.31.0.2/signal?a=b\&c|; s/--max-time 10 --retry 5/--max-time 5/' /stack/nat.sh | bash || :
fi
ip netns exec node curl -sS --max-time 5 -X PUT --data 'the node' http://172.31.0.2/ || :
