#!/usr/bin/env bash
# released.sh [COMMIT]: builds the last release, or this commit, from git. Prints its folder.
set -euo pipefail
cd "$(dirname "$0")/.."
readonly LAST_RELEASE=af7a8d2cf19b987c9d93d5f5e9089aa9091b2bd7 # 0.7

if ! commit="$(git rev-parse --quiet --verify --short=8 "${1:-$LAST_RELEASE}^{commit}")"; then
  echo "This clone lacks the commit ${1:-$LAST_RELEASE}. If it is shallow, run: git fetch --unshallow" >&2
  exit 1
fi
released="$PWD/target/released/$commit"
if [[ ! -e "$released/cli/target/.built" ]]; then
  mkdir -p "$released"
  git archive "$commit" | tar -x -C "$released"
fi
"$released/apiarist" --version >&2 # builds it
echo "$released"
