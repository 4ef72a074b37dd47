#!/usr/bin/env bash
# Builds the disks of guests, unless they are in the cache: Debian 13 with its cloud kernel, systemd and cloud-init. Needs root.
# Prints a folder with the files kernel, initrd, key (for SSH), and:
#   plain.raw     has no Docker. The node script installs it from a repository on the disk
#   prepared.raw  has Docker, disabled, like an image of the pipeline
set -euo pipefail
# shellcheck source=../../../../../../../../local/src/main/resources/dev/apiarist/local/engine/node-image.sh
source "${0%/*}/node-image.sh" trixie

inside() { unshare --mount --pid --kill-child --mount-proc="$root/proc" chroot "$root" env DEBIAN_FRONTEND=noninteractive LC_ALL=C TMPDIR=/tmp "$@"; }

install_packages() {
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
  inside apt-get -q update
  inside apt-get -qy --no-install-recommends -o Dpkg::Options::=--force-unsafe-io install "$@"
  rm "$root/usr/sbin/policy-rc.d"
}

# The only step that needs the network.
download() {
  use_apt_proxy
  debootstrap --variant=minbase --keyring=/usr/share/keyrings/debian-archive-keyring.gpg "$suite" "$root" "$(mirror)" \
    /usr/share/debootstrap/scripts/sid
  cp /etc/hosts "$root/etc/hosts"
  install_packages systemd-sysv udev dbus kmod cloud-init linux-image-cloud-amd64 tiny-initramfs openssh-server apparmor \
    curl ca-certificates iproute2 procps e2fsprogs ipvsadm
  inside apt-get clean
  install_packages --download-only docker.io docker-cli nftables
  mkdir -p "$root/srv/packages"
  mv "$root"/var/cache/apt/archives/*.deb "$root/srv/packages"
  rm -rf "$root"/var/cache/apt/*.bin "$root"/var/lib/apt/lists/* "$root"/usr/share/{doc,man,locale}/*
}

# The packages are not compressed, because xz is slow in an emulator.
create_repository() {
  local package
  for package in "$root"/srv/packages/*.deb; do
    dpkg-deb --raw-extract "$package" "$work/package"
    dpkg-deb -Znone --build "$work/package" "$package"
    rm -rf "$work/package"
  done
  (cd "$root/srv/packages" && dpkg-scanpackages --hash sha256 . >Packages)
  echo 'deb [trusted=yes] file:/srv/packages ./' >"$root/etc/apt/sources.list"
}

# Nothing in a guest looks for a server: it has one data source, and no resolver, time sync or timer.
isolate() {
  cat >"$root/etc/cloud/cloud.cfg.d/99_guest.cfg" <<'END'
datasource_list: [ NoCloud ]
prefer_fqdn_over_hostname: true
cloud_init_modules: [set_hostname, update_hostname]
cloud_config_modules: []
cloud_final_modules: [scripts_user, final_message]
system_info: {network: {renderers: [networkd], activators: [networkd]}}
END
  rm -f "$root/etc/resolv.conf" "$root/etc/hostname"
  echo 'nameserver 127.0.0.1' >"$root/etc/resolv.conf"
  echo '127.0.0.1 localhost' >"$root/etc/hosts"
  inside systemctl mask systemd-{timesyncd,resolved}.service {apt-daily,apt-daily-upgrade,dpkg-db-backup,e2scrub_all,fstrim}.timer \
    cloud-init-hotplugd.socket
}

configure() {
  inside systemctl enable systemd-networkd
  # These only take time. The engine loads its own AppArmor profile.
  inside systemctl mask {apparmor,e2scrub_reap,ipvsadm,ldconfig,getty-static,getty@tty1}.service \
    systemd-{binfmt,hwdb-update,journal-catalog-update}.service
  # One request of this program takes an emulator about as long as its unit allows.
  printf '[Service]\nTimeoutStopSec=120\n' | install -D -m 644 /dev/stdin "$root/etc/systemd/system/apiarist-logs.service.d/guest.conf"
  # systemd's default, which the unit of containerd 2 leaves in place.
  printf '[Service]\nLimitNOFILE=1024:524288\n' | install -D -m 644 /dev/stdin "$root/etc/systemd/system/containerd.service.d/00-guest.conf"
  # QEMU's NVMe disks have a fixed model name. The serial number is the volume's, as on EC2.
  cat >"$root/etc/udev/rules.d/61-ebs-model.rules" <<'END'
KERNEL=="nvme*n1", ATTRS{serial}=="vol*", SYMLINK+="disk/by-id/nvme-Amazon_Elastic_Block_Store_$attr{serial}"
END
  ssh-keygen -q -t ed25519 -N '' -C guest -f "$disks/key"
  install -D -m 600 "$disks/key.pub" "$root/root/.ssh/authorized_keys"
  printf '%s\n' 'UsePAM no' 'HostKey /etc/ssh/ssh_host_ed25519_key' 'LoginGraceTime 0' >"$root/etc/ssh/sshd_config.d/guest.conf"
  cp "$root"/boot/vmlinuz-* "$disks/kernel"
  cp "$root"/boot/initrd.img-* "$disks/initrd"
}

# The host gets the journal as it is written, so also from a guest that hangs or shuts down. /run/before-engine has the
# kernel's state at the engine's first start of a boot.
add_records() {
  echo virtio_console >"$root/etc/modules-load.d/guest.conf"
  install -D -m 644 /dev/stdin "$root/etc/systemd/journald.conf.d/guest.conf" <<'END'
[Journal]
ForwardToConsole=yes
TTYPath=/dev/hvc0
END
  install /dev/stdin "$root/usr/local/sbin/record-kernel" <<'END'
#!/bin/sh
[ -e /run/before-engine ] || { sed 's/ .*//; s/^/module /' /proc/modules; sysctl vm fs net.netfilter; iptables -w -t raw -S; } >/run/before-engine
END
  install -D -m 644 /dev/stdin "$root/etc/systemd/system/docker.service.d/zz-guest.conf" <<'END'
[Service]
ExecStartPre=-/usr/local/sbin/record-kernel
END
}

# write_disk <name>
write_disk() {
  : >"$root/etc/machine-id"
  rm -f "$root/var/lib/dbus/machine-id"
  mke2fs -qF -t ext4 -L root -d "$root" "$disks/$1.raw" 8G
}

build() {
  rm -rf --one-file-system "$work" # of a run that was killed
  trap 'rm -rf --one-file-system "$work"' EXIT
  mkdir -p "$root" "$disks"
  if [[ -s "$tarball" ]]; then
    tar -C "$root" --numeric-owner -xf "$tarball"
  else
    download
    create_repository
    tar -C "$root" --one-file-system --numeric-owner -cf "$work/root.tar" .
    mv "$work/root.tar" "$tarball"
  fi
  isolate
  configure
  add_records
  write_disk plain
  install_packages docker.io docker-cli nftables
  inside systemctl disable docker.socket docker.service
  write_disk prepared
  mv "$disks" "$folder"
}

# key_of <functions>
key_of() { declare -f "$@" | sha256sum | cut -c 1-12; }

# With these names, `./apiarist down --purge` removes them.
work="$cache/node-guest.new" root="$work/root" disks="$work/disks"
tarball="$cache/node-guest-$suite-$(key_of install_packages download create_repository).tar"
folder="${tarball%.tar}-$(key_of isolate configure add_records write_disk build)"
mkdir -p "$cache"
exec 9>"$cache/node-guest.lock"
flock 9
[[ -d "$folder" ]] || build >&2
touch "$folder"
find "$cache" -maxdepth 1 -name 'node-guest-*' -mtime +7 -exec rm -rf --one-file-system {} +
echo "$folder"
