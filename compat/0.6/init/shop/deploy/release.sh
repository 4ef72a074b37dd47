#!/bin/sh
# Usage: sh deploy/release.sh aws|local [OPTION OF apiarist stack deploy]...
# Builds the image, pushes it, and deploys stack.yml. A release that fails is rolled back.
set -eu
cd "$(dirname "$0")/.."
# shellcheck source-path=SCRIPTDIR/..
. ./deploy/settings.sh
shift

[ "$target" = local ] || apiarist connect --aws "$name" >/dev/null
on_swarm docker network inspect proxy >/dev/null || fail "First run: sh deploy/setup.sh $target"

tag=$(date -u +%Y%m%d-%H%M%S)$(git log -1 --format=-%h 2>/dev/null || true)

if [ "$target" = aws ]; then
  ecr=$(aws sts get-caller-identity --query Account --output text).dkr.ecr.$region.amazonaws.com
  aws ecr get-login-password | docker login --username AWS --password-stdin "$ecr"
  IMAGE=$ecr/$name:$tag pushed=$ecr/$name:$tag
  export DOCKER_DEFAULT_PLATFORM="$platform"
  export BUILDX_NO_DEFAULT_ATTESTATIONS=1 # with them, a push can write the tag twice, which ECR refuses
  # The check asks the load balancer itself, because the domain may still point elsewhere.
  balancer=$(output "Apiarist-$name" DefaultDNSTarget)
  site=http${DOMAIN:+s}://${DOMAIN:-$balancer}
else
  IMAGE=$REGISTRY/$name:$tag pushed=127.0.0.1:${REGISTRY##*:}/$name:$tag
  balancer=127.0.0.1 site=$LOAD_BALANCER
fi

docker build ${BASE_IMAGE:+--build-arg BASE_IMAGE} --tag "$pushed" .
docker push "$pushed"

# Prints a list of the image's settings, with each word in quotes.
words() { docker image inspect --format "{{range index .Config \"$1\"}}'{{join (split . \"'\") \`'\"'\"'\`}}' {{end}}" "$pushed"; }
IMAGE_ENTRYPOINT=$(words Entrypoint)
IMAGE_CMD=$(words Cmd)
export IMAGE IMAGE_ENTRYPOINT IMAGE_CMD CHECK_URL="$site$check_path"
node=$(on_swarm docker node ls --quiet --filter node.label=apiarist.group=data | head -n 1)
[ -n "$node" ] || fail "The group data has no node yet: see apiarist status $name"
DATA_ZONE=$(on_swarm docker node inspect --format '{{index .Spec.Labels "apiarist.zone"}}' "$node")
export DATA_ZONE
QUEUE_URL=$(aws sqs get-queue-url --queue-name "$name-jobs" --query QueueUrl --output text)
export QUEUE_URL

# With `changed`, a tag that has moved restarts no service.
on_swarm apiarist stack deploy --compose-file stack.yml --with-registry-auth --resolve-image changed \
  --check "curl -fsSL --max-time 30 --retry 3 --connect-to ${DOMAIN:-$balancer}::$balancer: -o /dev/null \"\$CHECK_URL\"" "$@" "$name"
echo "The site's address is $site"
