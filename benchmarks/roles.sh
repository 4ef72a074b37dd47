#!/usr/bin/env bash
# roles.sh ROLE IMAGE: compares the time of a cached answer with one container and with 50. Run it as root on a node that has
# this role. The image needs `sleep`. Fails if the ratio is above 2.
set -euo pipefail
role=${1:?the name of a role} image=${2:?an image on this node}
[[ $(ip -o address) == *' 169.254.170.2/'* ]] || { echo 'this machine does not have the program for roles' >&2 && exit 2; }
trap 'docker ps --all --quiet --filter label=roles-benchmark | xargs -r docker rm --force >/dev/null' EXIT

start() {
  docker run --pull=never --detach --label roles-benchmark --env "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=/$role" \
    --entrypoint sleep "$image" 3600
}

# measure CONTAINER REQUESTS: prints the median time of requests from its network, in microseconds.
measure() {
  nsenter --net --target "$(docker inspect --format '{{.State.Pid}}' "$1")" \
    curl -fsS --noproxy '*' -o /dev/null -w '%{time_total}\n' "http://169.254.170.2/$role#[1-$2]" |
    sort -n | awk '{ times[NR] = $1 } END { printf "%d\n", times[int((NR + 1) / 2)] * 1e6 }'
}

first=$(start)
one=$(measure "$first" 500)
for _ in $(seq 49); do measure "$(start)" 1 >/dev/null; done
many=$(measure "$first" 500)
awk -v one="$one" -v many="$many" 'BEGIN {
  printf "1 container: %d us, 50 containers: %d us, ratio %.2f\n", one, many, many / one; exit many > 2 * one }'
