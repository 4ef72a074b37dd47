#!/usr/bin/env bash
# version.sh [FILE]: prints the version of this checkout, or writes it to the file. It is 0.4.0 at the tag v0.4.0, and otherwise
# the POM's version with the commit, such as 0.4.0-SNAPSHOT+1a2b3c4d. Uncommitted changes add ".dirty".
set -euo pipefail
cd "$(dirname "$0")/.."

version="$(sed -n 's#^  <version>\(.*\)</version>$#\1#p' pom.xml)"
# An archive of the sources has no commit.
if [[ -e .git ]] && commit="$(git rev-parse --short=8 HEAD)"; then
  tag="$(git -c versionsort.suffix=- tag --points-at HEAD --sort=version:refname --list 'v[0-9]*' | tail -n 1)"
  if [[ -n "$(git --no-optional-locks status --porcelain --untracked-files=no && git ls-files --others --exclude-standard -- '*/src/*')" ]]; then
    version+="+$commit.dirty"
  elif [[ -n "$tag" ]]; then
    version="${tag#v}"
  else
    version+="+$commit"
  fi
fi

if [[ $# -eq 0 ]]; then
  echo "$version"
elif [[ "$(cat "$1" 2>/dev/null)" != "$version" ]]; then # A newer file makes Maven compile the other modules again.
  mkdir -p "$(dirname "$1")"
  echo "$version" >"$1"
fi
