#!/usr/bin/env bash
# Lints the judges, their tests, the JavaScript of other tests and the workflows, and checks the types of the judges.
set -euo pipefail
cd "$(dirname "$0")"
./install.sh
PATH="$PWD/target/python/bin:$PWD/node_modules/.bin:$PATH"

ruff check
ruff format --check
mypy
(cd .. && eslint --config judges/eslint.config.js --max-warnings 0 judges e2e/src)
tsc
(cd .. && actionlint .github/workflows/*.yml)
