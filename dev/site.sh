#!/usr/bin/env bash
# Builds the manual as a site with search, in target/site/book. judges/environment.yml pins mdBook.
set -euo pipefail
cd "$(dirname "$0")/.."
judges/install.sh
PATH="$PWD/judges/target/python/bin:$PATH" python -B dev/build_site.py
