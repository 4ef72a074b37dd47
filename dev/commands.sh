#!/usr/bin/env bash
# The commands of ./apiarist that need a clone.

readonly TESTS_BUILT="$ROOT/e2e/target/.built" BUILD_ENDED="$ROOT/e2e/target/.ended"
# As in functions/pom.xml, which says why.
readonly SIMULATION_JVM=(-XX:+UseSerialGC -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=9)

# The programs that the tests with the tag "slow" need.
find_test_programs() {
  command -v docker >/dev/null || find_docker # for its client
  if on_debian; then
    need_packages shellcheck jq python3 curl wget openssl openssh-client procps haproxy busybox zip unzip
    # In a container, the package starts no server.
    if [[ "$(id -u)" -eq 0 && ! -d /run/systemd/system ]]; then need_packages openssh-server; fi
    # As root, `sshd -i` needs this folder. Ubuntu creates it only at its server's first connection.
    if [[ -w /run ]]; then mkdir -p /run/sshd; fi
    # A kernel with NFS, for the test of stacks/database.yml. Only Debian for x86 has it.
    if has_package user-mode-linux; then need_packages user-mode-linux gcc libc6-dev; fi
    # For the tests of the console's page. Ubuntu has no such package.
    if has_package chromium; then need_packages chromium; fi
  else
    type shellcheck jq python3 curl wget openssl ssh-keygen ps haproxy busybox zip unzip >/dev/null || fail "The tests need the programs above."
  fi
}

find_test_tools() {
  find_local_tools
  find_test_programs
}

forget_build() {
  refuse_while_ci_runs
  rm -f "$BUILT" "$TESTS_BUILT"
}

# The linters compile unchanged sources too, and a finding leaves classes missing.
maven_with_linters() {
  forget_build
  # Error Prone keeps one core busy for minutes, so the optimising compiler pays off.
  (cd "$ROOT" && MAVEN_OPTS="-XX:TieredStopAtLevel=4 ${MAVEN_OPTS:-}" "$MAVEN" -B "$@")
}

# build_tests_with maven_with_linters|maven_without_linters: builds every module with its tests and their class path.
build_tests_with() {
  build_with_maven "$TESTS_BUILT" "$1" -Dmaven.test.skip=false -DskipTests package \
    dependency:build-classpath -Dmdep.outputFile=target/suite-classpath
  cp -p "$TESTS_BUILT" "$BUILT"
  cp "$TESTS_BUILT" "$BUILD_ENDED"
}

# with_build_lock COMMAND: first waits for the build of another command. macOS has no flock, and runs only benchmarks.
with_build_lock() {
  mkdir -p "$ROOT/target/locks"
  {
    if on_linux; then flock 5; fi
    "$@"
  } 5>"$ROOT/target/locks/build"
}

build_tests() {
  find_jdk
  with_build_lock build_stale_tests
}

# The folders of classes count too, because a build with ./mvnw may have failed since.
build_stale_tests() {
  if is_built "$TESTS_BUILT" "$ROOT"/pom.xml "$ROOT"/*/{pom.xml,src} &&
    is_built "$BUILD_ENDED" "$ROOT"/*/target/{classes,test-classes} 2>/dev/null; then return; fi
  build_tests_with maven_without_linters
}

# A new tag or commit changes the version, but no source.
forget_build_of_other_version() {
  local version
  version="$(unzip -p "$ROOT/functions/target/shrunk.jar" dev/apiarist/cluster/version.txt 2>/dev/null || true)"
  [[ "$version" == "$("$ROOT/dev/version.sh")" ]] || forget_build
}

# Afterwards, no command installs or builds, so several can run at once.
run_prepare() {
  find_test_tools
  # The first start of a node loads what is missing, and reports problems.
  bash "$ROOT/local/src/main/resources/dev/apiarist/local/engine/node-image.sh" trixie >/dev/null 2>&1 &
  forget_build_of_other_version
  build_tests
  wait $! || true
}

run_package() {
  forget_build_of_other_version
  build
  "$ROOT/cli/package.sh" "$ROOT" "$(readlink -m "${1:-dist}")"
}

run_bench() {
  if [[ "${1:-}" == load ]]; then # It needs the local cloud of the tests.
    on_linux || fail "bench load needs Linux."
    run_test LoadStepIT
    return
  fi
  build_tests # The benchmarks use the fakes and the simulation.
  local class_path
  class_path="$ROOT/benchmarks/target/classes:$(cat "$ROOT/benchmarks/target/classpath")"
  [[ "${1:-}" != use ]] || start_java "$class_path" "${SIMULATION_JVM[@]}" dev.apiarist.benchmarks.use.UseBenchmark "${@:2}"
  [[ "${1:-}" != commands ]] || start_java "$class_path" dev.apiarist.benchmarks.Commands "${@:2}"
  cd "$ROOT" || exit
  case "${1:-}" in
    warm) start_java "$class_path" dev.apiarist.benchmarks.Warm "${@:2}" ;;
    plan) start_java "$class_path" dev.apiarist.benchmarks.Plans "${@:2}" ;;
    busy) start_java "$class_path" -Xmx2g -XX:+UseSerialGC dev.apiarist.benchmarks.BusyPasses ;;
    router) start_java "$class_path" dev.apiarist.benchmarks.RouterCost ;;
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
  # shellcheck source=test.sh
  source "$ROOT/dev/test.sh"
  choose_tests "$@"
}
