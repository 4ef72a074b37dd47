#!/usr/bin/env bash
# Installs the judges into this folder: the Python programs from conda-forge, and the IAM evaluator from npm.
set -euo pipefail
cd "$(dirname "$0")"

if ! cmp -s environment.yml target/python/environment.yml; then
  if ! command -v micromamba >/dev/null; then
    echo "The judges need micromamba on the PATH. See https://mamba.readthedocs.io/ for how to install it." >&2
    exit 1
  fi
  rm -rf target/python
  micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$PWD/target/python" --file environment.yml
  cp environment.yml target/python
fi

# The oldest Python of a node's image, that of Amazon Linux 2023.
[[ -x target/node-python/bin/python3.9 ]] ||
  micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$PWD/target/node-python" python=3.9

if ! cmp -s package-lock.json node_modules/installed-lock.json; then
  npm ci --ignore-scripts --no-audit --no-fund
  cp package-lock.json node_modules/installed-lock.json
fi
