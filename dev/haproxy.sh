#!/usr/bin/env bash
# Unpacks the HAProxy of another Debian release, with its libraries, and prints a folder for PATH. It installs nothing, and needs Debian.
# Usage: dev/haproxy.sh SUITE, such as forky
set -euo pipefail

suite="${1:?name a Debian release, such as forky}"
folder="${APIARIST_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/apiarist}/haproxy-$suite"

own_apt() {
  apt-get -qq -o "Dir::State=$folder/apt" -o "Dir::State::status=$folder/apt/status" -o "Dir::Cache=$folder/apt" \
    -o "Dir::Etc::SourceList=$folder/apt/sources.list" -o Dir::Etc::SourceParts=- "$@" >&2
}

unpack() {
  local mirror package
  # shellcheck disable=SC2016 # a field of apt
  mirror="$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | grep '/debian/$' | sed -n 1p)"
  mkdir -p "$folder"/{apt/lists/partial,apt/archives/partial,bin}
  : >"$folder/apt/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $suite main" >"$folder/apt/sources.list"
  own_apt update
  own_apt install --download-only --no-install-recommends haproxy
  for package in "$folder"/apt/archives/*.deb; do dpkg-deb --extract "$package" "$folder/root"; done
  rm -r "$folder/apt"
}

# At a reload, HAProxy runs the program that its first argument names.
write_launcher() {
  # Before Debian 13, some libraries are outside /usr.
  shopt -s nullglob
  local IFS=: loaders=("$folder"/root{,/usr}/lib/*-linux-gnu/ld-linux*) libraries=("$folder"/root{,/usr}/lib/*-linux-gnu)
  printf '#!/bin/bash\nexec %q --library-path %q --argv0 %q %q "$@"\n' \
    "${loaders[0]}" "${libraries[*]}" "$folder/bin/haproxy" "$folder/root/usr/sbin/haproxy" >"$folder/bin/haproxy"
  chmod +x "$folder/bin/haproxy"
}

if [[ ! -x "$folder/bin/haproxy" ]]; then
  unpack
  write_launcher
fi
"$folder/bin/haproxy" -v >/dev/null
echo "$folder/bin"
