#!/usr/bin/env bash
# The first process of a user-mode Linux machine, whose kernel has the NFS client and server that this host may lack. It
# serves a folder by NFS, as Amazon EFS does, and deploys /stacks/database.yml to two engines, one after the other.
# shellcheck source=user-mode-linux.sh
. /test/user-mode-linux.sh
mount -t cgroup2 cgroup /sys/fs/cgroup
mount -t tmpfs tmpfs /srv
mkdir -p /var/lib/nfs/v4recovery
for module in nfsd nfs nfsv4 dummy overlay veth bridge br_netfilter vxlan ip_vs ip_vs_rr ip6table_filter iptable_{filter,mangle,nat} \
  xt_{addrtype,comment,conntrack,ipvs,mark,MASQUERADE,nat,REDIRECT,tcpudp}; do
  busybox modprobe "$module"
done
hostname node
ip link set lo up
ip link add eth0 type dummy
ip address add 10.0.0.1/24 dev eth0
ip link set eth0 up
ip route add default dev eth0

# The kernel asks a daemon who may mount what. These are the answers (Documentation/filesystems/nfs/rpc-cache.rst): all
# clients may mount /srv as the root (fsid 0, 0x2000) from any port (0x2), without checks of subfolders (0x400).
mount -t nfsd nfsd /proc/fs/nfsd
echo "-2 -3 +4 +4.1 -4.2" >/proc/fs/nfsd/versions
echo 2 >/proc/fs/nfsd/threads
later="$(($(date +%s) + 3600))"
echo "nfsd 127.0.0.1 $later all" >/proc/net/rpc/auth.unix.ip/channel
echo "all /srv $later $((0x2000 | 0x2 | 0x400)) 65534 65534 0" >/proc/net/rpc/nfsd.export/channel
printf '%s\n' "all 1 \\x00000000 $later /srv" >/proc/net/rpc/nfsd.fh/channel
echo Y >/proc/fs/nfsd/v4_end_grace

# In place of PostgreSQL, a program that adds a line to its file and prints it.
mkdir -p /tmp/image/usr/local/bin
cat >/tmp/image/usr/local/bin/docker-entrypoint.sh <<'SH'
#!/usr/bin/sh
mkdir -p "$PGDATA"
echo "started on the $NODE node" >>"$PGDATA/log"
cat "$PGDATA/log"
exec sleep infinity
SH
chmod +x /tmp/image/usr/local/bin/docker-entrypoint.sh
programs=(/usr/bin/{sh,flock,mkdir,cat,sleep})
mapfile -t libraries < <(ldd "${programs[@]}" | grep -o '/[^ :]*\.so[^ :]*' | sort -u)
tar -chPf /tmp/image.tar --transform 's|^/||' "${programs[@]}" "${libraries[@]}" -C /tmp/image usr/local/bin/docker-entrypoint.sh

has_started() { timeout 20 docker service logs --raw shop_database | tee /tmp/database.log | grep "on the $1 node"; }

export FILE_SYSTEM=127.0.0.1 POSTGRES_IMAGE=database
for node in first second; do
  mount -t tmpfs tmpfs /var/lib/docker
  run_engine --pidfile /run/docker.pid >/tmp/dockerd.log 2>&1 &
  await docker info
  docker import --change "ENV NODE=$node" /tmp/image.tar database >/dev/null
  docker swarm init --advertise-addr 10.0.0.1 >/dev/null
  echo password | docker secret create database-password - >/dev/null
  docker stack deploy --detach --resolve-image never -c /stacks/database.yml shop >/dev/null
  await has_started "$node"
  sed "s/^/$node: /" /tmp/database.log
  docker swarm leave --force >/dev/null
  kill "$(</run/docker.pid)"
  wait
  umount -l /var/lib/docker
done
