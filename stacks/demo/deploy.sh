#!/bin/sh
# The steps of `./apiarist example`, for the swarm that docker is connected to: deploy (the default), address or remove.
# The command sets WEBHOOK_URL, WEBHOOK_TOKEN and the variables of demo.yml, and waits for the tasks.
# On its own, this script resets each missing variable to its default.
set -eu
cd "$(dirname "$0")"

if [ "${1:-}" = remove ]; then
  exec docker stack rm example
fi
if [ "${1:-}" = address ]; then
  echo "The example is ready: ${LOAD_BALANCER:-open the address of the router}"
  exit
fi

: "${WEBHOOK_URL:?}" "${WEBHOOK_TOKEN:?}"
docker network inspect proxy >/dev/null || {
  echo 'apiarist: first deploy the router, with ./apiarist router' >&2
  exit 1
}

# A token that can only add replicas to this service. The webhook's own token is not an argument, because other users of this
# machine can read those.
token=$(printf 'header = "Authorization: Bearer %s"\n' "$WEBHOOK_TOKEN" |
  curl -sS -f -K - -X POST "$WEBHOOK_URL/v1/app-token?service=example_worker" | sed 's/.*"token": *"\([^"]*\)".*/\1/')
[ -n "$token" ] || exit 1

# Swarm cannot change configs and secrets, so their names end with a checksum of all.
CONFIG_VERSION=$({
  cat app.py page.html
  printf %s "$token"
} | cksum | cut -d ' ' -f 1)
export CONFIG_VERSION
# Since Docker 26 the command prints a notice without this option, which earlier versions refuse.
detach=$(docker help stack deploy 2>/dev/null | grep -e --detach || :)
printf %s "$token" | docker stack deploy ${detach:+--detach} ${RESOLVE_IMAGE:+"--resolve-image=$RESOLVE_IMAGE"} --compose-file demo.yml example
