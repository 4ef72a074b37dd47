#!/bin/sh
# The steps of `./apiarist router`, for the swarm that docker is connected to: deploy (the default), address or remove.
# The command sets WEBHOOK_URL, WEBHOOK_TOKEN and the variables of ingress.yml, and waits for the tasks.
# On its own, this script resets each missing variable to its default.
set -eu
cd "$(dirname "$0")"

if [ "${1:-}" = remove ]; then
  docker stack rm ingress
  echo 'The routers can keep ports 80 and 443 for up to five minutes, while they stop.'
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    reason=$(docker network rm proxy 2>&1) && echo 'Removing network proxy' && exit
    case $reason in
      *'not found'* | *'No such network'*) exit ;;
      *'in use by task'*) sleep 1 ;; # Swarm has not asked the routers to stop yet
      *'in use'*) echo 'The network proxy stays, because services use it.' && exit ;;
      *) break ;;
    esac
  done
  printf '%s\n' "$reason" >&2
  exit 1
fi
: "${WEBHOOK_URL:?}" "${WEBHOOK_TOKEN:?}"

# webhook PATH [ARGUMENTS]: the token is not an argument, because other users of this machine can read those.
webhook() {
  path=$1
  shift
  printf 'header = "Authorization: Bearer %s"\n' "$WEBHOOK_TOKEN" | curl -sS -f -K - "$@" "$WEBHOOK_URL$path"
}

if [ "${1:-}" = address ]; then
  # The local cloud sets LOAD_BALANCER. On AWS, the status has the address of each published port.
  address=${LOAD_BALANCER:-$(webhook /v1/status | tr '{' '\n' |
    sed -n '/"service": *"ingress_router"/,/"service"/s/.*"address": *"\([^"]*\)".*/\1/p' |
    sed 's|^\(.*\):80$|http://\1|; s|^\(.*\):443$|https://\1|; q')}
  echo "The router is ready: ${address:-ports 80 and 443 of the group $INGRESS_GROUP}"
  exit
fi

# Docker's default for an overlay network is 254 addresses. Each task takes one.
docker network inspect proxy >/dev/null 2>&1 ||
  docker network create --driver overlay --subnet 198.18.0.0/19 proxy >/dev/null
token=$(webhook '/v1/app-token?request=routes' -X POST | sed 's/.*"token": *"\([^"]*\)".*/\1/')
[ -n "$token" ] || exit 1

# Swarm cannot change configs and secrets, so their names end with a checksum of both.
CONFIG_VERSION=$({
  cat entrypoint.sh leave.sh reports.sh users.sh
  printf %s "$token"
} | cksum | cut -d ' ' -f 1)
export CONFIG_VERSION

# The routers read all secrets with users for the label usersSecret.
users=$(docker secret ls --filter name=dfp_users_ --format '{{.Name}}' | tr '\n' ,)
secrets=$(mktemp)
trap 'rm "$secrets"' EXIT
cat >"$secrets" <<EOF
version: "3.8"
services: {router: {secrets: [$users]}}
secrets: {$(echo "$users" | sed 's/,/: {external: true},/g')}
EOF
# Since Docker 26 the command prints a notice without this option, which earlier versions refuse.
detach=$(docker help stack deploy 2>/dev/null | grep -e --detach || :)
printf %s "$token" | docker stack deploy ${detach:+--detach} ${RESOLVE_IMAGE:+"--resolve-image=$RESOLVE_IMAGE"} --compose-file ingress.yml --compose-file "$secrets" ingress
