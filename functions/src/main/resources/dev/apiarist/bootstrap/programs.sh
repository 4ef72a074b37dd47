#!/bin/bash
# Installs the node's programs and their units. A part of the node script.
: "${root?}" "${role?}" "${enroll?}" "${region?}" "${imds?}" "${log_group?}" "${roles?}" "${socket?}" "${volume_driver?}"

# install_loader_service: runs this loader at every later boot. KillMode lets pulls continue after it, when an instance leaves
# its warm pool.
install_loader_service() {
  [[ -f $0 ]] || return 0
  write_file /usr/local/sbin/apiarist-loader 700 "$(cat "$0")"
  has_systemd || return 0
  write_file /etc/systemd/system/apiarist.service 644 '[Unit]
Description=Apiarist: makes this machine a node of its swarm
Wants=network-online.target
After=network-online.target docker.service
[Service]
Type=oneshot
KillMode=process
ExecStart=/usr/local/sbin/apiarist-loader
[Install]
WantedBy=multi-user.target
'
  systemctl -q enable apiarist.service
}

# install_program <name> <text>: adds the loader's settings, but no credentials. The text includes lib.sh, so a program needs no
# other file, and is replaced at once.
install_program() {
  write_file "/usr/local/sbin/$1" 700 "#!/bin/bash
run=$root/run/$1
mkdir -p \"\$run\"
# shellcheck disable=SC2034 # not every program needs each setting
enroll=${enroll@Q} region=${region@Q} imds=${imds@Q} root=${root@Q} log_group=${log_group@Q}
$(declare -p AWS_ENDPOINT_URL_{CLOUDWATCH_LOGS,DYNAMODB,STS} 2>/dev/null || :)
${2#*$'\n'}"
}

# install_service <name> <description> <text> [<options>]: installs a program that always runs. It starts after the engine. With
# options for its unit, it starts before the engine, and stops after it.
install_service() {
  local order=After options=''
  install_program "$1" "$3"
  has_systemd || return 0
  [[ -z ${4:-} ]] || order=Before options=$4$'\n'
  write_file "/etc/systemd/system/$1.service" 644 "[Unit]
Description=Apiarist: $2
Wants=network-online.target
After=network-online.target
$order=docker.service
[Service]
ExecStart=/usr/local/sbin/$1
${options}Restart=always
RestartSec=10
[Install]
WantedBy=multi-user.target
"
  systemctl -q enable "$1.service"
  # Containers may be using a program that has started before the engine.
  if [[ -n ${4:-} && -z $changed ]]; then systemctl start "$1.service"; else systemctl restart "$1.service"; fi
}

# remove_service <name>: removes a program that an earlier boot has installed.
remove_service() {
  [[ -e $root/usr/local/sbin/$1 ]] || return 0
  if has_systemd; then systemctl -q disable --now "$1.service"; fi
  rm -f "$root/usr/local/sbin/$1"
}

# install_logs: KillMode lets a request end that is under way when the machine stops.
install_logs() {
  install_service apiarist-logs 'sends the journal to CloudWatch Logs' @PROGRAM_LOGS@ $'KillMode=mixed\nTimeoutStopSec=30'
}

# install_engine_hooks: the minus signs let the engine start and stop if a program fails. runc needs D-Bus to remove a container.
install_engine_hooks() {
  local longest=@STOP_SECONDS@
  install_program apiarist-prepare @PROGRAM_PREPARE@ &&
    install_program apiarist-stop @PROGRAM_STOP@ &&
    write_file /usr/local/lib/apiarist/grace.py 600 @GRACE_PY@ &&
    write_file /etc/systemd/system/docker.service.d/15-apiarist-node.conf 644 "[Unit]
After=dbus.service
[Service]
ExecStartPre=-/usr/local/sbin/apiarist-prepare
ExecStop=-/usr/local/sbin/apiarist-stop
TimeoutStopSec=$((longest + 15))
"
}

# install_usage <text>: without a text, removes the program.
install_usage() {
  if [[ -n $1 ]]; then
    install_service apiarist-usage 'reports the use of CPU, memory and disk' "$1"
  else
    remove_service apiarist-usage
  fi
}

install_roles() {
  write_file /etc/apiarist/roles.json 644 "$roles"
  changed=''
  write_file /usr/local/lib/apiarist/roles.py 600 @ROLES_PY@
  # The engine waits until the program listens: ExecStartPost counts for Before (systemd.service(5)).
  install_service apiarist-roles 'gives containers the credentials of their AWS roles' @PROGRAM_ROLES@ \
    "ExecStartPost=-/usr/bin/timeout 20 sh -c 'until ss -Hltn sport = :51679 | grep -q .; do sleep 0.1; done'"
  has_systemd || service apiarist-roles start
}

# install_volume_driver: systemd starts the program for each connection of the engine, also while the machine shuts down: then it
# accepts none for a socket that will stop, and starts nothing in a slice that stops. LogLevelMax leaves out its own lines.
install_volume_driver() {
  install_program apiarist-volumes @PROGRAM_VOLUMES@
  write_file /etc/systemd/system/apiarist-volumes.socket 644 "[Unit]
Description=Apiarist: volume driver $volume_driver
DefaultDependencies=no
Before=sockets.target
[Socket]
ListenStream=/run/docker/plugins/$volume_driver.sock
Accept=yes
SocketMode=0600
DirectoryMode=0700
[Install]
WantedBy=sockets.target
"
  write_file /etc/systemd/system/apiarist-volumes@.service 644 '[Unit]
Description=Apiarist: mounts block volumes
DefaultDependencies=no
CollectMode=inactive-or-failed
[Service]
ExecStart=/usr/local/sbin/apiarist-volumes
Slice=system.slice
StandardInput=socket
StandardError=journal
SyslogLevel=notice
LogLevelMax=notice
'
  # The kernel reports a disk that has grown. The dot is a space.
  write_file /etc/udev/rules.d/90-apiarist-volumes.rules 644 "ACTION==\"change\", SUBSYSTEM==\"block\", ENV{RESIZE}==\"1\", \
RUN+=\"/bin/sh -c 'grep -q ^/dev/%k./var/lib/apiarist/volumes/ /proc/mounts && /sbin/resize2fs /dev/%k'\"
"
  # Managers learn of a driver when the engine has used it. The engine forgets it when it stops. See also release_unused.
  write_file /etc/systemd/system/docker.service.d/20-apiarist-volumes.conf 644 "[Service]
ExecStartPost=-/usr/bin/curl -sS -m 20 -o /dev/null --unix-socket $socket http://engine/volumes
"
  if has_systemd; then
    systemctl daemon-reload
    systemctl -q enable --now apiarist-volumes.socket
  else
    service apiarist-volumes start
  fi
}

# allow_docker_over_ssh: adds the user of `./apiarist connect` and `exec`, and EC2 Instance Connect, with which sshd accepts a key for one
# minute: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/ec2-instance-connect-set-up.html
# SSH arrives through Session Manager only. Images without its agent, such as Debian's, need neither.
allow_docker_over_ssh() {
  command -v amazon-ssm-agent >/dev/null || [[ -d $root/snap/amazon-ssm-agent ]] || return 0
  id swarm >/dev/null 2>&1 || useradd --create-home --groups docker swarm || return
  # The package adds this user. Amazon Linux 2023 and Ubuntu include it; minimal images may not.
  id ec2-instance-connect >/dev/null 2>&1 && return
  # The package can override the image's own SSH logins, and a worker already runs tasks:
  # https://github.com/aws/aws-ec2-instance-connect-config/issues/19
  [[ $role == manager ]] || return 1
  if command -v dnf >/dev/null; then
    install_with_dnf ec2-instance-connect
  else
    try_three_times apt-get -q -y -o DPkg::Lock::Timeout=300 install ec2-instance-connect
  fi
}
