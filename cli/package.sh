#!/usr/bin/env bash
# package.sh CHECKOUT OUT: writes a release of the built checkout to OUT. One archive has this machine's Java and Node.js,
# and the portable one has neither.
set -euo pipefail
export LC_ALL=C.UTF-8 # In Turkish, [a-z] lacks the letter i.
export JSII_SILENCE_WARNING_UNTESTED_NODE_VERSION=1

readonly CHECKOUT="$1" OUT="$2"
VERSION="$("$CHECKOUT/dev/version.sh")"
NAME="apiarist-$VERSION-linux-$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')"
CDK_CLI="$(grep -o 'aws-cdk@[0-9.]*' "$CHECKOUT/cli/src/main/java/dev/apiarist/cli/deploy/Cdk.java")"
MAVEN_VERSION="$(sed -n 's/^version=//p' "$CHECKOUT/cli/target/maven-archiver/pom.properties")"
readonly VERSION NAME CDK_CLI MAVEN_VERSION FOLDER="$OUT/$NAME" PORTABLE="apiarist-$VERSION-portable"

fail() {
  echo "package.sh: $*" >&2
  exit 1
}

# Removes the classes of AWS services from the CDK that neither the stack nor the other classes use. Without compression of its
# own, the rest takes a quarter less space in the release.
trim_cdk() {
  local jar="$1" folder services used=''
  folder="$(mktemp -d)"
  unzip -q "$jar" -d "$folder"
  services="$(grep -rhoE 'awscdk\.services\.[a-z0-9]+' "$CHECKOUT/infra-cdk/src/main/java" | sed 's/.*\.//' | sort -u)"
  cd "$folder/software/amazon/awscdk/services"
  while [[ "$services" != "$used" ]]; do
    used="$services"
    # shellcheck disable=SC2086 # a list of folders
    services="$({ printf '%s\n' $used && grep -rhoaE 'awscdk/services/[a-z0-9_]+' $used | sed 's/.*\///'; } | sort -u)"
  done
  find . -mindepth 1 -maxdepth 1 -type d | sed 's/^..//' | grep -vxF "$used" | xargs rm -r
  cd "$OUT"
  "$JAVA_HOME/bin/jar" --create --no-compress --no-manifest --file "$jar" -C "$folder" .
  rm -r "$folder"
}

# The CDK loads these two modules, but only constructs that the stack does not use need their Lambda layers. One layer has
# 20 MB of Python, with files under the GPL.
remove_layer() {
  local jar="$1" folder module
  folder="$(mktemp -d)"
  module="$(unzip -Z1 "$jar" '*.jsii.tgz')"
  unzip -q "$jar" "$module" -d "$folder"
  gzip --decompress <"$folder/$module" | tar --delete package/lib/layer.zip | gzip --no-name >"$folder/rest"
  mv "$folder/rest" "$folder/$module"
  "$JAVA_HOME/bin/jar" --update --file "$jar" -C "$folder" "$module"
  rm -r "$folder"
}

# Prints the file with the licence of a Node.js. It is beside the folder bin or among the system's documents. A bare binary has
# none, and gets the copy in cli/licenses for its major version, if that copy covers all its parts.
node_license() {
  local node="$1" license saved unknown
  saved="$CHECKOUT/cli/licenses/node-$("$node" -p 'parseInt(process.versions.node)')"
  for license in "${node%/bin/node}"/{,share/doc/node/,share/doc/nodejs/}LICENSE "$saved.txt" ''; do
    if grep -qs '^Node.js is licensed for use as follows' "$license"; then break; fi
  done
  [[ -n "$license" ]] || fail "$node has no LICENSE file. Use a Node.js from https://nodejs.org/."
  if [[ "$license" == "$saved.txt" ]]; then
    unknown="$(comm -23 <("$node" -p 'Object.keys(process.versions).join("\n")' | sort) <(sort "$saved-parts.txt"))"
    [[ -z "$unknown" ]] || fail "$node has no LICENSE file, and $license may not cover: ${unknown//$'\n'/ }. Use a Node.js from https://nodejs.org/."
  fi
  echo "$license"
}

# Copies Node.js with its licence. The builds of distributions keep most of Node.js in a library, which the archive would lack.
copy_node() {
  local node license
  node="$(node -p process.execPath)"
  [[ "$("$node" -p process.config.variables.node_shared)" != true ]] ||
    fail "$node needs the library libnode. Use a Node.js from https://nodejs.org/."
  license="$(node_license "$node")"
  cp "$node" "$FOLDER/node/bin/node"
  cp "$license" "$FOLDER/node/LICENSE"
}

# The GPL asks for the place of the sources. Builds under other licences may not be distributed.
describe_java() {
  local sources
  sources="$(sed -n 's/^SOURCE_REPO="\(.*\)"/\1/p' "$JAVA_HOME/release")"
  if [[ -z "$sources" ]] || ! grep -q 'CLASSPATH" EXCEPTION TO THE GPL' "$FOLDER/jre/legal/java.base/LICENSE"; then
    fail "$JAVA_HOME is not an OpenJDK that names its sources. Use Temurin from https://adoptium.net/."
  fi
  cp "$JAVA_HOME/NOTICE" "$FOLDER/jre/legal"
  {
    echo "The Java runtime is under the GPL, version 2, with the Classpath Exception. Its sources are at $sources."
    grep -E '^(IMPLEMENTOR|IMPLEMENTOR_VERSION|SOURCE|BUILD_SOURCE|BUILD_SOURCE_REPO)=' "$JAVA_HOME/release"
  } >"$FOLDER/jre/legal/SOURCES"
}

# The functions' zip is also a download of its own.
add_notices() {
  local list="$CHECKOUT/functions/target/THIRD-PARTY.txt" jars folder
  folder="$(mktemp -d)"
  mapfile -t jars < <(sed -nE 's/.*\([^ :]+:([^ :]+):([^ :]+) - .*/\1-\2.jar/p' "$list")
  "$CHECKOUT/cli/notices.sh" "$list" "${jars[@]/#/$FOLDER/lib/}" >"$folder/THIRD-PARTY-NOTICES"
  cp "$CHECKOUT/LICENSE" "$folder"
  # Every machine that packages a version must write the same zip.
  touch --date 2026-01-01 "$folder"/*
  chmod 644 "$folder"/*
  zip -q -X --junk-paths "$1" "$folder"/*
  rm -r "$folder"
}

mkdir -p "$OUT"
rm -rf "$FOLDER"
mkdir -p "$FOLDER"/{lib,local,node/bin}
cd "$OUT"

cp -r "$CHECKOUT"/{apiarist,apiarist.yaml,apiarist.schema.json,CHANGELOG.md,Dockerfile,LICENSE,SECURITY.md,docs,events,examples,stacks} "$FOLDER"
sed '/^## Develop/,/^Licence/{/^Licence/!d}' "$CHECKOUT/README.md" >"$FOLDER/README.md"
cp "$CHECKOUT/local/docker.sh" "$FOLDER/local"

# One jar names the others, so that the folder can be moved.
tr ':' '\n' <"$CHECKOUT/cli/target/classpath" | xargs -d '\n' cp -t "$FOLDER/lib"
cp "$CHECKOUT/cli/target/apiarist-cli-$MAVEN_VERSION.jar" "$FOLDER/lib"
for jar in "$FOLDER"/lib/apiarist-*.jar; do mv "$jar" "${jar%"-$MAVEN_VERSION.jar"}.jar"; done
trim_cdk "$FOLDER"/lib/aws-cdk-lib-*.jar
remove_layer "$FOLDER"/lib/cdk-asset-awscli-*.jar
remove_layer "$FOLDER"/lib/cdk-asset-node-proxy-agent-*.jar
(cd "$FOLDER/lib" && printf 'Class-Path:' && printf ' %s\n ' *.jar && echo) >"$OUT/manifest"
"$JAVA_HOME/bin/jar" --create --file "$FOLDER/lib/apiarist.jar" --manifest "$OUT/manifest"
rm "$OUT/manifest"

"$JAVA_HOME/bin/jlink" --output "$FOLDER/jre" --strip-debug --no-header-files --no-man-pages \
  --add-modules java.logging,java.net.http,java.xml,jdk.httpserver,jdk.net,jdk.unsupported,jdk.zipfs
describe_java
copy_node
npm install --silent --no-audit --no-fund --prefix "$FOLDER/node" "$CDK_CLI"

mapfile -t libraries < <(find "$FOLDER/lib" -type f ! -name 'apiarist*.jar' | sort)
{
  echo "The archives for Linux contain Java in jre and Node.js $(node --version) in node. The portable archive contains neither."
  echo "Unused classes are removed from aws-cdk-lib, and the Lambda layers from the two cdk-asset jars."
  "$CHECKOUT/cli/notices.sh" "$CHECKOUT/cli/target/THIRD-PARTY.txt" "${libraries[@]}" "$FOLDER"/{jre,node}
} >"$FOLDER/THIRD-PARTY-NOTICES"

# Java ignores a cache that was written with other modules, so these options are the launcher's.
"$FOLDER/jre/bin/java" -XX:AOTCacheOutput="$FOLDER/lib/apiarist.aot" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
  -cp "$FOLDER/lib/apiarist.jar" dev.apiarist.cli.Training "$CHECKOUT/compat/0.1/snapshot.json" >/dev/null

cp "$CHECKOUT/functions/target/apiarist-lambda.zip" .
add_notices apiarist-lambda.zip
"$FOLDER/jre/bin/java" -cp "$FOLDER/lib/apiarist.jar" dev.apiarist.infra.StandardTemplate apiarist.template.json
# The Dockerfile relies on the included Java. S leaves the targets of symbolic links unchanged.
tar --create --gzip --file "$PORTABLE.tar.gz" --owner 0 --group 0 --transform "s,^[^/]*,$PORTABLE,S" \
  --exclude="$NAME"/{jre,node/bin,node/LICENSE,lib/apiarist.aot,Dockerfile} "$NAME" &
tar --create --gzip --file "$NAME.tar.gz" --owner 0 --group 0 "$NAME"
wait $!
rm -r "$FOLDER"
sha256sum "$NAME.tar.gz" "$PORTABLE.tar.gz" apiarist-lambda.zip apiarist.template.json >SHA256SUMS
