#!/usr/bin/env bash
# The disks of EBS volumes: files with loop devices. DockerMachines' disk container runs the first commands, a node the others.
# Usage: disks.sh create | enlarge <volume> <GiB>
#        disks.sh unpack <volume> <path>     reads a path of a kept root disk as a tar archive
#        disks.sh format <volume>            creates the disk with these paths
#        disks.sh attach <volume>            prints the device
#        disks.sh detach <volume>            fails while the disk is mounted
#        disks.sh copy <volume>              detaches a disk whose machine may still write to it
#        disks.sh clone <disk> <new disk>    copies a volume to a snapshot, or a snapshot to a volume
#        disks.sh delete <disk>
#        disks.sh clear                      detaches all disks
#        disks.sh connect <volume> <device>  on a node: creates the device, and the link that udev creates on EC2
#        disks.sh disconnect <volume>        on a node: removes them
#        disks.sh cut [<volume>]             on a node: disks lose what is not written yet, and return errors
set -euo pipefail
command="$1" volume="${2:-}"
disk="/disks/$volume" link="/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_${volume/-/}"

device() { losetup --noheadings --output NAME --associated "$1"; }

detach() {
  local loop
  loop="$(device "$1")"
  # The kernel keeps a device that is mounted, and removes it later.
  [[ -z "$loop" ]] || losetup --detach "$loop"
}

case "$command" in
  create)
    mkdir -p /disks
    truncate --size "$3G" "$disk"
    # Unwritten blocks of an encrypted volume read as random bytes: https://github.com/kubernetes/kubernetes/issues/86064
    # Here only the MiBs with ext4's first two superblocks do, so that the file stays sparse. The seed makes a failure repeat.
    for mebibyte in 0 128; do
      perl -e 'srand(shift); print pack("N", rand(2**32)) for 1 .. 2**18' "$mebibyte" |
        dd of="$disk" bs=1M seek="$mebibyte" conv=notrunc status=none
    done
    ;;
  enlarge)
    truncate --size "$3G" "$disk"
    loop="$(device "$disk")"
    [[ -z "$loop" ]] || losetup --set-capacity "$loop"
    ;;
  unpack)
    mkdir -p "/files/$volume${3%/*}"
    tar --extract --numeric-owner --directory "/files/$volume${3%/*}"
    ;;
  format)
    mkdir -p /disks
    truncate --size "$((2 * $(du --summarize --block-size=1M "/files/$volume" | cut -f 1) + 1024))M" "$disk"
    # The root file system of Amazon Linux has this label.
    mkfs.ext4 -q -L / -d "/files/$volume" "$disk"
    rm -r "/files/$volume"
    ;;
  attach) losetup --find --show "$disk" ;;
  detach)
    detach "$disk"
    [[ -z "$(device "$disk")" ]]
    ;;
  copy)
    cp --sparse=always "$disk" "$disk.new"
    detach "$disk"
    mv "$disk.new" "$disk"
    ;;
  clone)
    loop="$(device "$disk")"
    # A snapshot is of one moment, so writes wait during the copy. A second mount shares the node's file system.
    if [[ -n "$loop" && -d "/sys/fs/ext4/${loop##*/}" ]]; then
      folder="$(mktemp -d)"
      mount -t ext4 "$loop" "$folder"
      trap 'fsfreeze --unfreeze "$folder" || true; umount "$folder"' EXIT
      fsfreeze --freeze "$folder"
    fi
    cp --sparse=always "$disk" "/disks/$3"
    ;;
  delete) rm "$disk" ;;
  clear) for disk in /disks/*; do detach "$disk"; done ;;
  connect)
    mkdir -p "${link%/*}"
    rm -f "$3"
    mknod "$3" b 7 "${3#/dev/loop}"
    ln -sfn "$3" "$link"
    # On EC2, a root file system is in the first partition. Here it fills the disk.
    [[ "$(e2label "$3" 2>/dev/null)" != / ]] || ln -sfn "$3" "$link-part1"
    ;;
  disconnect) rm -f "$(readlink "$link")" "$link" "$link-part1" ;;
  cut)
    # EXT4_IOC_SHUTDOWN without a flush of the journal: https://github.com/torvalds/linux/blob/master/include/uapi/linux/ext4.h
    perl -e '
      use Fcntl;
      my $device = shift;
      open(my $mounts, "<", "/proc/mounts") or die;
      while (<$mounts>) {
        my ($from, $folder, $type) = split;
        next unless $type eq "ext4" && $from =~ m{^/dev/loop} && ($device eq "" || $from eq $device);
        sysopen(my $root, $folder, O_RDONLY) or next;
        ioctl($root, 0x8004587D, my $flag = pack("I", 2)) or warn "$folder: $!";
      }' "$([[ -z "$volume" ]] || readlink "$link")"
    ;;
esac
