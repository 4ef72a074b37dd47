# shellcheck shell=sh disable=SC2034
# setup.sh and release.sh read this file.
name=shop
region=eu-central-1
platform=linux/amd64
check_path=/ # a release is rolled back if this page fails, so choose one that needs all parts of the application
repository=my-company/shop # OWNER/NAME on GitHub; run setup.sh after a change
branch=main # the only branch that may deploy; the workflow names it too
export DOMAIN=shop.example.com

fail() {
  echo "$*" >&2
  exit 1
}

# output STACK NAME
output() { aws cloudformation describe-stacks --stack-name "$1" --query "Stacks[0].Outputs[?OutputKey=='$2'].OutputValue" --output text; }

command -v apiarist >/dev/null || fail "Put apiarist on your PATH: run ./apiarist install in its folder."
command -v aws >/dev/null || fail "Install the AWS CLI."
target=${1:-}
case $target in
  aws)
    [ "${AWS_ACCESS_KEY_ID:-}" != local ] || fail "This shell has the variables of the local cloud. Open another one."
    unset BASE_IMAGE POSTGRES_IMAGE ENDPOINT_MODE # leftovers of a local trial must not reach production
    export AWS_REGION="$region" AWS_DEFAULT_REGION="$region" HTTPS_ONLY="${DOMAIN:+true}"
    on_swarm() { env -u DOCKER_HOST DOCKER_CONTEXT="$name" "$@"; }
    ;;
  local)
    [ "${AWS_ACCESS_KEY_ID:-}" = local ] || fail "Run apiarist up, and source the file env that it names."
    # There is no certificate, and the kernel may lack virtual addresses.
    export DOMAIN='' HTTPS_ONLY='' ENDPOINT_MODE=dnsrr
    aws() { command aws --endpoint-url "$AWS_ENDPOINT_URL" "$@"; }
    manager=$DOCKER_HOST certificates=$DOCKER_CERT_PATH
    unset DOCKER_HOST DOCKER_CERT_PATH DOCKER_TLS_VERIFY
    on_swarm() { env -u DOCKER_CONTEXT DOCKER_HOST="$manager" DOCKER_CERT_PATH="$certificates" DOCKER_TLS_VERIFY=1 "$@"; }
    ;;
  *) fail "Usage: sh $0 aws|local" ;;
esac
# Images are built on this machine, not on a manager.
[ "$(docker context show)" != "$name" ] || export DOCKER_CONTEXT=default
export AWS_PAGER=''
