#!/bin/bash
# Gives the node the address at which AWS's SDKs ask for a container's credentials, and answers there: see roles.py.
: "${root?}" "${enroll:?}" "${region:?}" "${imds:?}"
set -eu

endpoint=169.254.170.2
port=51679 # also in programs.sh
token_service=@TOKEN_SERVICE@

ip address replace "$endpoint/32" dev lo scope host
# A service may publish port 80 on all addresses of the node. Docker puts its rules for that at the top of iptables' chains, which
# have the priority -100. These chains come earlier.
nft -f - <<END
table ip apiarist
delete table ip apiarist
table ip apiarist {
  chain from_containers { type nat hook prerouting priority -110; ip daddr $endpoint tcp dport 80 dnat to $endpoint:$port; }
  chain from_node { type nat hook output priority -110; ip daddr $endpoint tcp dport 80 dnat to $endpoint:$port; }
}
END
ulimit -n "$(ulimit -Hn)" # each container may hold some connections
exec python3 -I "$root/usr/local/lib/apiarist/roles.py" "$endpoint" "$port" \
  "$root" "$region" "$imds" "$enroll" "${AWS_ENDPOINT_URL_STS:-https://$token_service}" @STACK_ROLE_PREFIX@
