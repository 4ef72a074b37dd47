#!/bin/sh
# Makes a Docker context for a cluster on AWS. docker reaches a manager by SSH through Session Manager, with a key that
# EC2 Instance Connect admits for one minute. No port is open. `./apiarist connect` runs this file; CI needs nothing else.
# https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-getting-started-enable-ssh-connections.html
#   sh connect.sh CLUSTER                 make the context
#   sh connect.sh CLUSTER remove          remove it, and after the last one all that this file wrote
#   sh connect.sh CLUSTER tcp://… FOLDER  make it for a manager that is reached directly, with the certificates in FOLDER
#   sh connect.sh HOST node               open the connection to the instance $APIARIST_INSTANCE, for `./apiarist exec`
#   sh connect.sh HOST PORT [node]        ssh's ProxyCommand, for any manager or for that instance
: "${1:?usage: sh connect.sh CLUSTER}"
set -eu
files=$HOME/.ssh/apiarist
config=$HOME/.ssh/config
include="Include \"$files/config\""

fail() {
  printf 'apiarist: %s\n' "$*" >&2
  exit 1
}

need() {
  for program in "$@"; do
    command -v "$program" >/dev/null || fail "$program not found. This takes docker, ssh, and the AWS CLI with its Session Manager plugin:
  https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-working-with-install-plugin.html"
  done
}

need_instance() {
  instance=${APIARIST_INSTANCE:-}
  case $instance in
    i-*[!0-9a-f]*) ;;
    i-?*) return ;;
  esac
  fail "APIARIST_INSTANCE is no instance ID"
}

# start_session INSTANCE PORT: returns only if the instance has not got the key.
start_session() {
  if aws ec2-instance-connect send-ssh-public-key --instance-id "$1" --instance-os-user swarm \
    --ssh-public-key "file://$files/key.pub" >/dev/null; then
    exec aws ssm start-session --target "$1" --document-name AWS-StartSSHSession --parameters "portNumber=$2"
  fi
}

# proxy CLUSTER.REGION.ACCOUNT.apiarist PORT [node]: carries SSH to any manager in service, so the context survives their
# replacement. With credentials of another account it never reaches that account's cluster of the same name.
proxy() {
  IFS=. read -r cluster region account _ <<HOST
$1
HOST
  export AWS_REGION="$region" AWS_DEFAULT_REGION="$region"
  need aws session-manager-plugin
  if [ "${3:-}" = node ]; then
    need_instance
    start_session "$instance" "$2"
    exit 1
  fi
  managers=$(aws autoscaling describe-auto-scaling-groups --auto-scaling-group-names "apiarist-$cluster-managers" \
    --query "AutoScalingGroups[?contains(AutoScalingGroupARN, ':$account:')].Instances[] | [?LifecycleState=='InService'].InstanceId" --output text) ||
    fail "AWS refuses to list the managers"
  [ -n "$managers" ] || fail "no manager of the cluster '$cluster' is in service in $region. Are your credentials for account $account?"
  for manager in $managers; do start_session "$manager" "$2"; done
  fail "no manager of the cluster '$cluster' accepts a key"
}

# hosts HOST: prints this host and those of all contexts.
hosts() {
  {
    echo "ssh://$1"
    docker context ls --format '{{.DockerEndpoint}}'
  } |
    LC_ALL=C sed -n 's|^ssh://\([a-z0-9.-]*\.apiarist\)$|\1|p' | sort -u
}

# control_path: ssh fails if a socket's path has over 107 bytes, or 103 on macOS. It adds 58 bytes to the folder.
control_path() {
  [ "$(uname)" = Linux ] && longest=107 || longest=103
  if [ $(($(printf %s "$files" | wc -c) + 58)) -le "$longest" ]; then echo "$files/%C"; else echo none; fi
}

# write_files HOST: all but one line of ~/.ssh/config is in a folder of its own. A second run changes nothing.
write_files() {
  umask 077
  mkdir -p "$files"
  [ -f "$files/key" ] || ssh-keygen -q -t ed25519 -N '' -C apiarist -f "$files/key"
  cmp -s "$0" "$files/connect" || cp "$0" "$files/connect"
  # Host keys: AWS has authenticated the instance, and another manager may answer next time.
  cat >"$files/config" <<CONFIG
Host *.apiarist
  User swarm
  IdentityFile "$files/key"
  IdentitiesOnly yes
  StrictHostKeyChecking no
  UserKnownHostsFile /dev/null
  LogLevel ERROR
  ServerAliveInterval 15
  ControlMaster auto
  ControlPath "$(control_path)"
  ControlPersist 10m
CONFIG
  # %h would put any name that a link or a git submodule contains into a shell command (CVE-2023-51385).
  for known in $(hosts "$1"); do
    printf 'Host %s\n  ProxyCommand sh "%s" %s %%p\n' "$known" "$files/connect" "$known" >>"$files/config"
  done
  [ -f "$config" ] || : >"$config"
  if ! grep -qxF "$include" "$config"; then
    # First, as an Include behind a Host line belongs to that host only. Written in place: it may be a link.
    { printf '%s\n' "$include" && cat "$config"; } >"$files/new"
    cat "$files/new" >"$config"
    rm "$files/new"
  fi
}

# is_ours CLUSTER: whether the context exists. Fails when somebody else made it.
is_ours() {
  context=$(docker context inspect "$1" 2>/dev/null) || return 1
  case $context in
    *"\"Apiarist cluster $1\""*) ;;
    *) fail "the Docker context '$1' was not made by Apiarist. To give it up: docker context rm $1" ;;
  esac
}

# make_context CLUSTER ENDPOINT
make_context() {
  if is_ours "$1"; then
    docker context update "$1" --docker "$2" >/dev/null
  else
    docker context create "$1" --description "Apiarist cluster $1" --docker "$2" >/dev/null
  fi
}

connect() {
  need docker ssh ssh-keygen aws session-manager-plugin
  region=${AWS_REGION:-${AWS_DEFAULT_REGION:-$(aws configure get region || :)}}
  [ -n "$region" ] || fail "which region? Set AWS_REGION"
  account=$(aws sts get-caller-identity --query Account --output text) || fail "AWS refuses your credentials"
  host=$1.$region.$account.apiarist
  is_ours "$1" || :
  write_files "$host"
  # With ControlPersist, ssh discards the proxy's error messages (OpenSSH, sshconnect.c, ssh_proxy_connect).
  ssh -n -o ControlPath=none "$host" docker version --format '{{.Server.Version}}' >/dev/null ||
    fail "cannot reach a manager of '$1'. If ssh says Permission denied, the managers are older than this command:
  ./apiarist upgrade $1
  If AWS says TargetNotConnected, their image has no Systems Manager agent, as Debian's: use Amazon Linux or Ubuntu"
  make_context "$1" "host=ssh://$host"
}

# connect_node HOST: opens the shared connection, or prints why that fails. On its own, docker would start two sessions.
connect_node() {
  need_instance
  [ -f "$files/config" ] || fail "$files/config is missing"
  # Any version may have written these files. Other commands may be running the script, so it is replaced in one step.
  if ! grep -qxF "Host i-*.$1" "$files/config"; then
    cp "$0" "$files/connect.$$"
    mv "$files/connect.$$" "$files/connect"
    printf '\nHost i-*.%s\n  ProxyCommand sh "%s" %s %%p node\n' "$1" "$files/connect" "$1" >>"$files/config"
  fi
  set -- -n -o BatchMode=yes -o ConnectTimeout=45 "$instance.$1" true
  # Other commands will share the proxy, so this terminal's Ctrl-C should not reach it. macOS has no setsid.
  "$(command -v setsid || echo env)" ssh "$@" >/dev/null 2>&1 || ssh -o ControlPath=none "$@"
}

remove() {
  need docker
  if is_ours "$1"; then docker context rm -f "$1" >/dev/null; fi
  if ! docker context ls --format '{{.DockerEndpoint}}' | grep -q '^ssh://.*\.apiarist$' && [ -d "$files" ]; then
    grep -vxF "$include" "$config" >"$files/new" || :
    cat "$files/new" >"$config"
    rm -r "$files"
  fi
  echo "Removed the Docker context '$1'."
}

case ${2:-} in
  '') connect "$1" ;;
  remove) remove "$1" ;;
  node) connect_node "$1" ;;
  tcp://*) make_context "$1" "host=$2,ca=$3/ca.pem,cert=$3/cert.pem,key=$3/key.pem" ;;
  *) proxy "$@" ;;
esac
