#!/usr/bin/env bash
# shares.sh [share-N | all]: prints the names of the shares in shares.txt, or the classes of one share or of all.
set -euo pipefail

awk -v wanted="${1:-}" '
  !/^[0-9]/ { next }
  { share = "share-" $1; gsub("/", ".", $2) }
  wanted == "" && !seen[share]++ { print share }
  wanted == "all" || wanted == share { print "dev.apiarist." $2 }
' "$(dirname "$0")/shares.txt"
