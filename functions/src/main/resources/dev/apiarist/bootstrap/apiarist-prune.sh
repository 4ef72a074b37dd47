#!/bin/bash
# Removes ended containers and unused images. Like the kubelet, it removes images only when the disk fills, because the login to pull
# one again may have expired: https://kubernetes.io/docs/concepts/architecture/garbage-collection/#container-image-lifecycle
# It never prunes volumes: an unused one may have the data of a service that is not running.
full_percent=@FULL_PERCENT@
full_free_gib=@FULL_FREE_GIB@

. ./disk.sh

# look: sets $used to the percentage of the disk's blocks or inodes, and $nearly_full as the class Disk defines it.
look() {
  local blocks free inodes
  read -r blocks free inodes < <(measure_disk)
  used=$((blocks > inodes ? blocks : inodes))
  nearly_full=$(((blocks >= full_percent && free < full_free_gib * 1024) || inodes >= full_percent))
}

engine() { timeout 600 docker "$@"; }

# remove_containers <seconds>: removes the containers of tasks that ended so long ago. Their anonymous volumes go with them, as when
# Swarm removes them. Named volumes stay (moby/moby daemon/mounts.go: removeMountPoints).
# Only inspect knows that a container has ended on a full disk: the list changes after a write (container/container.go: CheckpointTo).
remove_containers() {
  local latest container state
  TZ=UTC printf -v latest '%(%FT%T)T' $((EPOCHSECONDS - $1))
  engine ps --all --quiet --filter label=com.docker.swarm.task.id |
    while read -r container; do
      state=$(engine inspect --format '{{.State.Status}} {{.State.FinishedAt}}' "$container") || continue
      [[ $state == exited* || $state == dead* ]] || continue
      [[ ${state#* } > $latest ]] || engine rm --volumes "$container"
    done
}

# remove_images [<options>]: if an image goes between its pull and the start of its task, Swarm starts another task.
remove_images() { engine image prune --all --force "$@" >/dev/null; }

# make_room: removes first what is missed least. An ended container has a log, and keeps the image for a rollback or a job's next run.
make_room() {
  local before=$used
  remove_images --filter until=24h # by the time of their build
  look && ((nearly_full)) && remove_images
  look && ((nearly_full)) && { remove_containers 60; remove_images; }
  look
  echo "apiarist: the disk was $before % full, and is $used % full after pruning" >&2
}

# watch_disk: looks every minute. After it has pruned, it waits until the disk has grown, or for twice as long as the last time.
watch_disk() {
  local minute=0 lowest=0 next=0 pause=1 longest
  while sleep 60; do
    ((++minute % 60)) || remove_containers 86400
    look
    ((used >= lowest)) || lowest=$used
    # In the first hour, unused images are those that the node has pulled for its tasks to come.
    ((nearly_full || (used > 80 && minute >= 60))) || continue
    ((used > lowest || minute >= next)) || continue
    ((used == lowest)) || pause=1
    make_room
    longest=$((nearly_full ? 16 : 60))
    pause=$((nearly_full && pause < longest ? pause * 2 : longest))
    lowest=$used next=$((minute + pause))
  done
}

watch_disk
