#!/bin/bash
# Keeps the agent of AWS's ECS-optimized images from starting. A part of the node script.
: "${root?}"

has_unit() { [[ -f $root/usr/lib/systemd/system/$1 ]]; }

# mask_ecs: the agent would look for an ECS cluster, and take the address at which containers get their credentials. At the first
# boot its start is already queued, behind the user data: "stop" cancels that job, and "mask" covers later boots.
# https://github.com/aws/amazon-ecs-agent/blob/master/packaging/amazon-linux-ami-integrated/ecs.service
mask_ecs() {
  local unit
  has_unit ecs.service || return 0
  for unit in ecs.service amazon-ecs-volume-plugin.{socket,service}; do
    has_unit "$unit" || continue
    systemctl stop "$unit"
    systemctl -q mask "$unit"
  done
  # The engine would wait for a plugin behind this socket whenever it lists volumes.
  rm -f "$root/run/docker/plugins/amazon-ecs-volume-plugin.sock"
  # The agent's unit has started the engine. If that is still starting, or a request to its socket starts it again, it would miss the
  # node's settings.
  is_configured || systemctl stop docker.socket docker.service
}
