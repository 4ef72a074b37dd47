#!/usr/bin/env bash
# image.sh NAME: pushes this machine's Node.js with the files of the working directory.
set -euo pipefail
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
node=$(readlink -f "$(command -v node)")
{ echo "$node" && ldd "$node" | grep -oE '/[^ ]+'; } | xargs cp --dereference --parents --target-directory "$root"
# Debian keeps parts of Node.js outside the program.
if [[ -d /usr/share/nodejs ]]; then cp --recursive --parents /usr/share/nodejs "$root"; fi
ln -s "$node" "$root/node"
cp --recursive server.js rpc.js node_modules "$root"
tar -C "$root" -c . | docker import --change 'ENTRYPOINT ["/node", "/server.js"]' - "$1"
docker push --quiet "$1"
docker rmi "$1"
