#!/bin/bash
# Installs Docker and what else a node needs, without starting services. A part of the node script and of image.sh.
policy=${APIARIST_ROOT:-}/usr/sbin/policy-rc.d

# try_three_times <command...>: package mirrors and locks are often busy at boot:
# https://github.com/amazonlinux/amazon-linux-2023/issues/397
try_three_times() {
  local try
  for try in 1 2 3; do
    if "$@"; then return 0; fi
    log "try $try of 3 failed: $*"
    ((try == 3)) || sleep 10
  done
  return 1
}

# retry <command...>: for a command without which the machine cannot become a node.
retry() { try_three_times "$@" || give_up "failed three times: $*"; }

# install_with_dnf <packages>...: each argument is a list of packages. Installs the first list that dnf accepts.
install_with_dnf() { try_three_times dnf_install "$@"; }

dnf_install() {
  local list names
  for list in "$@"; do
    read -r -a names <<<"$list"
    if dnf -q -y install "${names[@]}"; then return 0; fi
  done
  return 1
}

block_service_starts() {
  [[ ! -e $policy || -e $policy.apiarist ]] || mv -f "$policy" "$policy.apiarist"
  printf '#!/bin/sh\nexit 101\n' >"$policy"
  chmod 755 "$policy"
  trap 'allow_service_starts; send_boot_log' EXIT
}

allow_service_starts() {
  trap send_boot_log EXIT
  rm -f "$policy"
  [[ ! -e $policy.apiarist ]] || mv -f "$policy.apiarist" "$policy"
}

install_with_apt() {
  export DEBIAN_FRONTEND=noninteractive
  local apt=(apt-get -q -y -o DPkg::Lock::Timeout=300)
  retry "${apt[@]}" update
  # Debian 13 has a separate package for the docker command.
  if [[ " $* " == *' docker.io '* ]] && apt-cache show docker-cli >/dev/null 2>&1; then
    set -- "$@" docker-cli
  fi
  block_service_starts
  retry "${apt[@]}" --no-install-recommends install "$@"
  allow_service_starts
}

# add_docker_repository: Debian and Ubuntu have one version in each release. Docker has the others:
# https://docs.docker.com/engine/install/debian/
add_docker_repository() {
  local folder=${APIARIST_ROOT:-}/etc/apt distribution release url
  # shellcheck disable=SC1091 # a file of the image
  read -r distribution release < <(. "${APIARIST_ROOT:-}/etc/os-release" && echo "$ID $VERSION_CODENAME")
  url=https://download.docker.com/linux/$distribution
  mkdir -p "$folder/keyrings" && chmod 755 "$folder/keyrings"
  retry curl -fsSL -m 60 -o "$folder/keyrings/docker.asc" "$url/gpg"
  echo "deb [signed-by=/etc/apt/keyrings/docker.asc] $url $release stable" >"$folder/sources.list.d/docker.list"
  chmod 644 "$folder/keyrings/docker.asc" "$folder/sources.list.d/docker.list"
}

# hold_engine: excludes Docker from Ubuntu's daily updates, which would restart the engine with all its containers:
# https://documentation.ubuntu.com/server/how-to/software/automatic-updates/
hold_engine() {
  local packages
  mapfile -t packages < <(
    dpkg-query -W -f '${db:Status-Status} ${Package}\n' docker.io docker-ce 'containerd*' 'runc*' 2>/dev/null |
      sed -n 's/^installed //p'
  )
  ((!${#packages[@]})) || apt-mark -qq hold "${packages[@]}" || log 'Docker is not excluded from automatic updates'
}

install_packages() {
  install_missing_packages
  ! command -v apt-mark >/dev/null || hold_engine
}

install_missing_packages() {
  local docker=(docker.io) missing_packages=() version=${docker_version:-}
  if command -v dnf >/dev/null; then
    docker=("docker${version:+-$version*}")
  elif [[ -n $version ]]; then
    docker=("docker-ce=5:$version*" "docker-ce-cli=5:$version*" containerd.io)
  fi
  command -v dockerd >/dev/null || missing_packages+=("${docker[@]}")
  command -v openssl >/dev/null || missing_packages+=(openssl)
  command -v tar >/dev/null || missing_packages+=(tar)
  [[ -z ${volume_driver:-} ]] || command -v mkfs.ext4 >/dev/null || missing_packages+=(e2fsprogs)
  # A prepared image does not know whether its cluster has roles.
  [[ -z ${roles-unknown} ]] || command -v nft >/dev/null || missing_packages+=(nftables)
  [[ -z ${roles:-} ]] || command -v python3 >/dev/null || missing_packages+=(python3)
  ((${#missing_packages[@]})) || return 0
  log "installing ${missing_packages[*]}"
  if command -v dnf >/dev/null; then
    install_with_dnf "${missing_packages[*]}" || give_up "failed three times: dnf install ${missing_packages[*]}"
  elif command -v apt-get >/dev/null; then
    [[ " ${missing_packages[*]} " != *' docker-ce='* ]] || add_docker_repository
    install_with_apt "${missing_packages[@]}"
  else
    give_up "cannot install Docker: the image has neither dnf nor apt-get"
  fi
}
