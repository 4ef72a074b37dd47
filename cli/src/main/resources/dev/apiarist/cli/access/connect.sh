#!/bin/sh
# Makes a Docker context for a cluster on AWS. docker reaches a manager by SSH through Session Manager, with a key that
# EC2 Instance Connect admits for one minute. No port is open. `./apiarist connect` runs this file; CI needs nothing else.
# https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-getting-started-enable-ssh-connections.html
#   sh connect.sh CLUSTER                 make the context
#   sh connect.sh CLUSTER remove          remove it, and after the last one all that this file wrote
#   sh connect.sh CLUSTER tcp://… FOLDER  make it for a manager that is reached directly, with the certificates in FOLDER
#   sh connect.sh HOST prepare            let ssh reach the managers, and leave a context of the cluster's name as it is
#   sh connect.sh HOST node               open the connection to the instance $APIARIST_INSTANCE, for `./apiarist exec`
#   sh connect.sh HOST share              before each ssh: see that the shared connection leads to a working engine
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

# use_host CLUSTER.REGION.ACCOUNT.apiarist
use_host() {
  host=$1
  IFS=. read -r cluster region account _ <<HOST
$host
HOST
  export AWS_REGION="$region" AWS_DEFAULT_REGION="$region"
  need aws session-manager-plugin
}

# find_managers: sets $managers to those in service, so the context survives their replacement. With credentials of another
# account it never finds that account's cluster of the same name.
find_managers() {
  managers=$(aws autoscaling describe-auto-scaling-groups --auto-scaling-group-names "apiarist-$cluster-managers" \
    --query "AutoScalingGroups[?contains(AutoScalingGroupARN, ':$account:')].Instances[] | [?LifecycleState=='InService'].InstanceId" --output text) ||
    fail "AWS refuses to list the managers"
  [ -n "$managers" ] || fail "no manager of the cluster '$cluster' is in service in $region. Are your credentials for account $account?"
}

# send_key INSTANCE
send_key() {
  aws ec2-instance-connect send-ssh-public-key --instance-id "$1" --instance-os-user swarm \
    --ssh-public-key "file://$files/key.pub" >/dev/null
}

# start_session INSTANCE PORT: never returns.
start_session() {
  exec aws ssm start-session --target "$1" --document-name AWS-StartSSHSession --parameters "portNumber=$2"
}

# own_ssh MANAGER ARGUMENT…: ssh runs this file again. The variable turns share off there, and gives proxy a manager that has the
# key, or 'any'.
own_ssh() {
  target=$1
  shift
  APIARIST_MANAGER=$target ssh -n "$@"
}

# engine_answers MANAGER SSH_OPTION…: the time limits leave room for a second manager in the 30 seconds that callers wait.
engine_answers() {
  own_ssh "$@" -o BatchMode=yes -o ConnectTimeout=15 "$host" timeout 5 docker version >/dev/null
}

# shared_engine_answers: ConnectTimeout does not limit a command on a shared connection.
shared_engine_answers() {
  APIARIST_MANAGER=any ssh -n -o ControlMaster=no -o ProxyCommand=false "$host" timeout 5 docker version &
  probe=$!
  (sleep 6 && kill "$probe") &
  timer=$!
  wait "$probe" && status=0 || status=1
  kill "$timer" || :
  return "$status"
}

# stop_sharing SOCKET: the connection ends after its running commands.
stop_sharing() {
  own_ssh any -S "$1" -O stop "$host" 2>/dev/null || :
}

# share HOST: a proxy cannot do this, because it sees only encrypted bytes, and does not run while a connection is shared.
share() {
  [ -z "${APIARIST_MANAGER:-}" ] || return 0
  use_host "$1"
  if shared_engine_answers >/dev/null 2>&1; then return; fi
  shared=$(own_ssh any -G "$host" 2>/dev/null | sed -n 's/^controlpath //p')
  [ "${shared:-none}" != none ] || return 0
  find_managers
  for manager in $managers; do
    # Other commands must not use the connection before its engine has answered.
    candidate=${shared%/*}/$manager.$$
    if send_key "$manager" && engine_answers "$manager" -S "$candidate" 2>/dev/null; then
      stop_sharing "$shared"
      mv -f "$candidate" "$shared"
      return
    fi
    stop_sharing "$candidate"
  done
}

# proxy_to_any_manager PORT: checks each manager in a session of its own. The last one needs no check, and shows the user its error.
proxy_to_any_manager() {
  find_managers
  for manager in $managers; do
    send_key "$manager" || continue
    if [ "$manager" = "${managers##*[[:space:]]}" ] || engine_answers "$manager" -S none; then start_session "$manager" "$1"; fi
  done
  fail "no manager of the cluster '$cluster' accepts a key and has a working engine"
}

# proxy HOST PORT [node]: carries SSH to an instance.
proxy() {
  use_host "$1"
  if [ "${3:-}" = node ]; then
    need_instance
    send_key "$instance" || exit 1
    start_session "$instance" "$2"
  elif [ "${APIARIST_MANAGER:-any}" = any ]; then
    proxy_to_any_manager "$2"
  else
    start_session "$APIARIST_MANAGER" "$2"
  fi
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

# node_entry HOST: without this entry, `./apiarist exec` of any version installs its own script, which may not know share.
node_entry() {
  printf '\nHost i-*.%s\n  ProxyCommand sh "%s" %s %%p node\n' "$1" "$files/connect" "$1"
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
    printf 'Match host %s exec "sh ~/.ssh/apiarist/connect %s share"\n' "$known" "$known"
    printf 'Host %s\n  ProxyCommand sh "%s" %s %%p\n' "$known" "$files/connect" "$known"
    node_entry "$known"
  done >>"$files/config"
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

# warn_of_move CLUSTER ENDPOINT: clusters in the local cloud, in other regions and in other accounts can have the same name. is_ours has set $context.
warn_of_move() {
  case "$2 $context" in
    host=ssh:*tcp://*) echo "warning: in every shell, the Docker context '$1' now leads to AWS instead of the local cloud" >&2 ;;
    host=ssh:*" "*"${2#host=}"*) ;;
    host=ssh:*) echo "warning: in every shell, the Docker context '$1' now leads to another account or region: ${2#host=}" >&2 ;;
    host=tcp:*ssh://*) echo "warning: in every shell, the Docker context '$1' now leads to the local cloud instead of AWS" >&2 ;;
  esac
}

# make_context CLUSTER ENDPOINT
make_context() {
  if is_ours "$1"; then
    warn_of_move "$1" "$2"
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
  own_ssh any -o ControlPath=none "$host" docker version --format '{{.Server.Version}}' >/dev/null ||
    fail "cannot reach a manager of '$1'. If ssh says Permission denied, the managers are older than this command:
  ./apiarist upgrade $1
  If AWS says TargetNotConnected, their image has no Systems Manager agent, as Debian's: use Amazon Linux or Ubuntu"
  make_context "$1" "host=ssh://$host"
}

# prepare HOST: writes only what is missing, because another command in the same pipe may be reading the files.
prepare() {
  need docker ssh ssh-keygen
  use_host "$1"
  { cmp -s "$0" "$files/connect" && grep -qxF "Host $1" "$files/config" && grep -qxF "$include" "$config"; } 2>/dev/null || write_files "$1"
  # With a context, the host stays in the files when they are written for another cluster.
  docker context inspect "$cluster" >/dev/null 2>&1 || make_context "$cluster" "host=ssh://$1" || :
}

# connect_node HOST: opens the shared connection, or prints why that fails. On its own, docker would start two sessions.
connect_node() {
  need_instance
  [ -f "$files/config" ] || fail "$files/config is missing"
  # Any version may have written these files. Other commands may be running the script, so it is replaced in one step.
  if ! grep -qxF "Host i-*.$1" "$files/config"; then
    cp "$0" "$files/connect.$$"
    mv "$files/connect.$$" "$files/connect"
    node_entry "$1" >>"$files/config"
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
  prepare) prepare "$1" ;;
  share) share "$1" ;;
  node) connect_node "$1" ;;
  tcp://*) make_context "$1" "host=$2,ca=$3/ca.pem,cert=$3/cert.pem,key=$3/key.pem" ;;
  *) proxy "$@" ;;
esac
