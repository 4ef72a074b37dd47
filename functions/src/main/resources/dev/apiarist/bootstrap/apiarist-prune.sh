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

# time_ago <seconds>: prints a time that compares with the engine's times as text.
time_ago() { TZ=UTC printf '%(%FT%T)T' $((EPOCHSECONDS - $1)); }

# remove_containers <seconds>: removes the containers of tasks that ended so long ago. Their anonymous volumes go with them, as when
# Swarm removes them. Named volumes stay (moby/moby daemon/mounts.go: removeMountPoints).
# Only inspect knows that a container has ended on a full disk: the list changes after a write (container/container.go: CheckpointTo).
remove_containers() {
  local latest container state
  latest=$(time_ago "$1")
  engine ps --all --quiet --filter label=com.docker.swarm.task.id |
    while read -r container; do
      state=$(engine inspect --format '{{.State.Status}} {{.State.FinishedAt}}' "$container") || continue
      [[ $state == exited* || $state == dead* ]] || continue
      [[ ${state#* } > $latest ]] || engine rm --volumes "$container"
    done
}

# remove_image <id>: removes an image unless a container uses it. The engine refuses the ID of an image that has several names.
# It removes all names but the last even from an image in use, and --force ignores ended containers
# (moby/moby daemon/images/image_delete.go and daemon/containerd/image_delete.go).
remove_image() {
  local names containers
  engine image rm "$1" && return
  read -ra names < <(engine image inspect --format '{{range .RepoTags}}{{.}} {{end}}{{range .RepoDigests}}{{.}} {{end}}' "$1")
  containers=$(engine ps --all --quiet --filter "ancestor=$1") || return
  [[ -n $containers ]] || engine image rm "${names[@]}" "$1"
}

# is_built_before <id> <time>
is_built_before() {
  local built
  built=$(engine image inspect --format '{{.Created}}' "$1") && [[ $built < $2 ]]
}

# remove_images [<time>]: removes all unused images, or those built before this time. With containerd's image store, the engine's own
# prune would abort running pulls: https://github.com/moby/moby/issues/53321
# If an image goes between its pull and the start of its task, Swarm starts another task.
remove_images() {
  local image
  # Without --all, Docker 29 hides images that have no tag.
  for image in $(engine image ls --all --quiet --no-trunc); do
    if (($# == 0)) || is_built_before "$image" "$1"; then remove_image "$image"; fi
  done &>/dev/null
}

# make_room: removes first what is missed least. An ended container has a log, and keeps the image for a rollback or a job's next run.
make_room() {
  local before=$used
  remove_images "$(time_ago 86400)"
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
