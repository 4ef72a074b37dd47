#!/usr/bin/env bash
# The commands of ./apiarist that need a clone.

readonly BENCHMARKS_BUILT="$ROOT/benchmarks/target/.built"
# As in functions/pom.xml, which says why.
readonly SIMULATION_JVM=(-XX:+UseSerialGC -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9)

find_test_tools() {
  find_local_tools
  if on_debian; then
    need_packages shellcheck jq python3 curl wget openssl openssh-client procps haproxy zip unzip
    # In a container, the package starts no server.
    if [[ "$(id -u)" -eq 0 && ! -d /run/systemd/system ]]; then need_packages openssh-server && mkdir -p /run/sshd; fi
    # A kernel with NFS, for the test of stacks/database.yml. Only Debian for x86 has it.
    if has_package user-mode-linux; then need_packages user-mode-linux gcc libc6-dev; fi
    # For the tests of the console's page. Ubuntu has no such package.
    if has_package chromium; then need_packages chromium; fi
  else
    type shellcheck jq python3 curl wget openssl ssh-keygen ps haproxy zip unzip >/dev/null || fail "The tests need the programs above."
  fi
}

run_prepare() {
  find_test_tools
  build
}

run_package() {
  # A new tag or commit changes the version, but no source.
  local version
  version="$(unzip -p "$ROOT/functions/target/shrunk.jar" dev/apiarist/cluster/version.txt 2>/dev/null || true)"
  [[ "$version" == "$("$ROOT/dev/version.sh")" ]] || rm -f "$BUILT"
  build
  "$ROOT/cli/package.sh" "$ROOT" "$(readlink -m "${1:-dist}")"
}

run_bench() {
  find_jdk
  # The benchmarks use the fakes and the simulation.
  is_built "$BENCHMARKS_BUILT" "$ROOT"/pom.xml "$ROOT"/*/{pom.xml,src} ||
    build_with_maven "$BENCHMARKS_BUILT" --projects benchmarks --also-make -Dmaven.test.skip=false -DskipTests
  local class_path
  class_path="$ROOT/benchmarks/target/classes:$(cat "$ROOT/benchmarks/target/classpath")"
  [[ "${1:-}" != use ]] || start_java "$class_path" "${SIMULATION_JVM[@]}" dev.apiarist.benchmarks.use.UseBenchmark "${@:2}"
  cd "$ROOT" || exit
  case "${1:-}" in
    warm) start_java "$class_path" dev.apiarist.benchmarks.Warm "${@:2}" ;;
    plan) start_java "$class_path" dev.apiarist.benchmarks.Plans "${@:2}" ;;
    busy) start_java "$class_path" -Xmx2g -XX:+UseSerialGC dev.apiarist.benchmarks.BusyPasses ;;
    fleet) start_java "$class_path" dev.apiarist.benchmarks.Fleets "${@:2}" ;;
    *) start_java "$class_path" dev.apiarist.benchmarks.function.ColdStart "$@" ;;
  esac
}

# compile MODULE: compiles what has changed, and sets `class_path` for the module's tests.
compile() {
  find_jdk
  find_maven
  class_path="$(MAVEN="$MAVEN" "$ROOT/dev/compile.sh" "$1")" || fail "The build failed."
}

# .ci/check-compat runs other main classes of the simulation.
run_simulate() {
  compile functions
  start_java "$class_path" "${SIMULATION_JVM[@]}" "dev.apiarist.simulation.${APIARIST_SIMULATION_MAIN:-Simulate}" "$@"
}

run_test() {
  if [[ "${1:-}" == --all ]]; then
    exec "$ROOT/.ci/run" "$@"
  elif [[ "${1:-}" == --machines ]]; then
    test_machines "${@:2}"
  elif [[ "${1:-}" == --week ]]; then
    test_week "${@:2}"
  elif [[ "${1:-}" =~ ^[^-][^:]*$ ]]; then # neither an option nor a goal of Maven
    test_classes "$@"
  else
    test_with_maven "$@"
  fi
}

# test_machines [CLASS[#METHOD]]... [-DNAME=VALUE]...: the tests with guests in QEMU. Their names end with IT, so Maven does not run them.
test_machines() {
  local void="$ROOT/target/machines/void" reasons status=0
  { [[ "$(id -u)" -eq 0 && "$(uname -m)" == x86_64 ]] && on_debian; } || fail "Real machines need root on Debian or Ubuntu, on x86_64."
  need_packages qemu-system-x86 qemu-utils genisoimage dpkg-dev e2fsprogs iproute2 iptables gcc libc6-dev
  [[ " $*" == *' '[!-]* ]] || set -- NodeSurvivalIT DefaultNetworkingIT "$@"
  rm -f "$void"
  test_classes "$@" || status=$?
  [[ -e "$void" ]] || return "$status"
  mapfile -t reasons <"$void"
  fail "This run is void, because a guest starved. Repeat it with a free CPU for each guest." "${reasons[@]}"
}

# test_week [WeekIT#METHOD] [-DNAME=VALUE]...
test_week() {
  [[ " $*" == *' '[!-]* ]] || set -- WeekIT "$@"
  test_classes "$@"
}

# test_with_maven [--lint] [--share N] [ARGUMENTS FOR MAVEN]: runs the tests that dev/shares.txt does not list, and those of the share.
test_with_maven() {
  local share=none lint=false arguments=()
  while [[ $# -gt 0 ]]; do
    case "$1" in
      --lint) lint=true ;;
      --share) share="${2:-}" && shift ;;
      --share=*) share="${1#*=}" ;;
      *) arguments+=("$1") ;;
    esac
    shift || true
  done
  cd "$ROOT" || exit
  [[ "$share" == none || "$share" == all ]] || { [[ "$share" =~ ^[0-9]+$ ]] && grep -q "^$share " dev/shares.txt; } ||
    fail "There is no share '$share'." "Name a number from dev/shares.txt, or all."
  find_maven
  find_test_tools
  mkdir -p target
  echo "$ROOT" >target/started
  # The first pattern is Surefire's default, which this file replaces.
  awk -v share="$share" 'BEGIN { print "**/*$*" } /^[0-9]/ && share != "all" && share != $1 { print "dev/apiarist/" $2 ".java" }' \
    dev/shares.txt >target/left-out
  # Meanwhile, Maven runs the unit tests. The first test with an image loads what is missing, and reports problems.
  if [[ ${#arguments[@]} -eq 0 ]]; then load_node_packages "$share" >/dev/null 2>&1 & fi
  local verify=(verify -Dsurefire.excludesFile="$ROOT/target/left-out" "${arguments[@]:---threads=2}")
  if "$lint"; then
    say "shellcheck"
    (shopt -s globstar nullglob && shellcheck -x -P SCRIPTDIR ./apiarist .ci/* ./*/*.sh ./*/src/**/*.sh ./stacks/**/*.sh)
    "$MAVEN" -B "${verify[@]}"
  else
    maven_without_linters -Dmaven.test.skip=false "${verify[@]}"
  fi
  if [[ ${#arguments[@]} -eq 0 ]]; then cp -p target/started "$BUILT" && cp -p target/started "$BENCHMARKS_BUILT"; fi
}

# load_node_packages SHARE: loads the packages of the node images, so that the tests with Docker engines need not wait for them.
load_node_packages() {
  local suite suites=(trixie)
  [[ "$1" == none ]] || suites+=(bookworm forky)
  for suite in "${suites[@]}"; do
    bash "$ROOT/local/src/main/resources/dev/apiarist/local/engine/node-image.sh" "$suite"
  done
}

# test_classes CLASS[$NESTED][#METHOD]... [-DNAME=VALUE]...: a class is a simple name, a qualified name or a file.
test_classes() {
  local argument name matches file tests=() properties=() status=0
  cd "$ROOT" || exit
  for argument in "$@"; do
    case "$argument" in
      -D*) properties+=("$argument") && continue ;;
      -*) fail "$argument does not go with the name of a class." "For Maven: ./apiarist test -pl MODULE -am -Dtest=CLASS …" ;;
    esac
    name="${argument%%[#$]*}" && file="${name%.java}" && file="${file##*src/test/java/}"
    mapfile -t matches < <(find -- */src/test/java -ipath "*/${file//.//}.java")
    [[ ${#matches[@]} -gt 0 ]] || fail "There is no test class $file." "Name a class, such as ConsolidationTest, or its file."
    for file in "${matches[@]}"; do tests+=("${file%.java}${argument#"$name"}"); done
  done
  for name in "${tests[@]}"; do test_class "$name" "${properties[@]}" || status=1; done
  return "$status"
}

# test_class FILE[$NESTED][#METHOD] [PROPERTIES]: the file has no ending. A JVM for each, so that no name passes without a test.
test_class() {
  local module="${1%%/*}" file="${1%%[#$]*}.java" name="${1#*/java/}" status=0
  local options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC) selected
  name="${name//\//.}"
  selected=(--select-class "${name%%#*}")
  [[ "$name" != *'#'* ]] || selected+=(--include-methodname ".*#${name#*#}")
  [[ "$file" != */simulation/* ]] || options=("${SIMULATION_JVM[@]}")
  compile "$module"
  if [[ "$module" == e2e ]] || grep -q '@Tag("integration")' "$file"; then
    find_test_tools
    build
    class_path+=":$ROOT/functions/target" # the CDK app looks for apiarist-lambda.zip on the class path
  fi
  say "$name"
  (cd "$module" && start_junit "${options[@]}" "${@:2}" org.junit.platform.console.ConsoleLauncher execute \
    --disable-banner --details=summary --fail-if-no-tests --exclude-tag emulator "${selected[@]}") || status=$?
  [[ "$status" -ne 2 ]] || say "$name has no test that can run here."
  return "$status"
}

# Starts Java with the settings that the POMs give to Surefire.
start_junit() {
  unset AWS_ENDPOINT_URL
  export AWS_EC2_METADATA_DISABLED=true
  [[ "$PWD" == */infra-cdk ]] || export CDK_VALIDATION=false
  exec "$JAVA_HOME/bin/java" -ea --enable-native-access=ALL-UNNAMED -cp "$class_path" -Djunit.jupiter.execution.parallel.enabled=true \
    -Djunit.jupiter.execution.parallel.config.executor-service=worker_thread_pool \
    -Djunit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer\$OrderAnnotation "$@"
}
