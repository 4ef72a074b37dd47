#!/usr/bin/env bash
# Runs suites of tests on Maven's build, with one JVM for each module. Every test belongs to one suite.

readonly SUITES=(quick slow simulation integration daily)
readonly REPORTS="$ROOT/target/reports" # SuiteReport.java describes the files.
# As in pom.xml, which says why.
readonly TEST_JVM=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC)
# A class with a local cloud needs two thirds of a CPU, so three fill two cores. The suite daily keeps JUnit's two,
# because it has kernels that need a whole CPU.
readonly LANES=3
readonly JUNIT=(org.junit.platform.console.ConsoleLauncher execute --disable-banner --fail-if-no-tests --exclude-tag emulator)

is_suite() { [[ " ${SUITES[*]} " == *" $1 "* ]]; }

# tags_of SUITE: prints JUnit's expression. A test with several tags belongs to the last suite that it names.
tags_of() {
  case "$1" in
    quick) echo '!(slow | simulation | integration)' ;;
    slow) echo 'slow & !(simulation | integration)' ;;
    simulation) echo 'simulation & !integration' ;;
    integration) echo 'integration & !daily' ;;
    daily) echo 'integration & daily' ;;
  esac
}

# modules_of SUITE: in the order of the build. A module must name the tag itself, as a literal.
modules_of() {
  local module
  for module in $(dev/modules.sh); do
    if [[ "$1" == quick ]] || grep -rqF "@Tag(\"$1\")" "$module/src/test"; then echo "$module"; fi
  done
}

# classes_of MODULE: the classes among whose tests the tags choose.
classes_of() { find "$1/src/test/java" -name '*Test.java' | sed 's#.*/src/test/java/##; s#\.java$##; s#/#.#g' | LC_ALL=C sort; }

needs_engines() { [[ "$1" == integration || "$1" == daily ]]; }

# test_suites SUITE...: "lint" may be among them.
test_suites() {
  local suite suites=() passed=0 failed=0 skipped=0
  for suite in "${@:-}"; do
    [[ "$suite" == lint ]] || is_suite "$suite" || fail "There is no suite '$suite'." "The suites are: lint ${SUITES[*]}"
    [[ "$suite" == lint ]] || suites+=("$suite")
  done
  leave_the_swarm
  find_jdk
  find_node
  for suite in "$@"; do
    if needs_engines "$suite"; then find_test_tools; elif [[ "$suite" == slow ]]; then find_test_programs; fi
  done
  for suite in "$@"; do lock_suite "$suite"; done
  if [[ " $* " == *' lint '* ]]; then
    lint_scripts
    with_build_lock build_tests_with maven_with_linters
  else
    build_tests
  fi
  [[ ${#suites[@]} -gt 0 ]] || return 0

  trap 'stop_jobs 10' EXIT
  for suite in "${suites[@]}"; do run_suite "$suite"; done
  if [[ "${suites[*]}" == quick ]]; then describe_other_suites; fi
  counts "$passed" "$failed" "$skipped"
  [[ "$failed" -eq 0 ]]
}

# lock_suite SUITE: until this command ends, because a second run would mix its reports with these.
lock_suite() {
  local lock
  mkdir -p target/locks
  exec {lock}>"target/locks/$1"
  flock --nonblock "$lock" || fail "The suite $1 is already running in this checkout, or is named twice."
}

lint_scripts() {
  if ! command -v shellcheck >/dev/null && on_debian; then need_packages shellcheck; fi
  say "shellcheck"
  (shopt -s globstar nullglob && shellcheck -x -P SCRIPTDIR ./apiarist .ci/* ./*/*.sh ./*/src/**/*.sh ./stacks/**/*.sh)
}

describe_other_suites() {
  cat <<'TEXT'
Left out (see CONTRIBUTING.md#suites):
  ./apiarist test --only simulation   the other stories and seeds
  ./apiarist test --only slow         tests that take long, or need programs such as curl, Python or Chromium
  ./apiarist test --only integration  tests with Docker engines
  .ci/run                             all of these, and the linters; needs root
  ./apiarist test --only daily        the longest tests with Docker engines
TEXT
}

# counts PASSED FAILED SKIPPED
counts() { if [[ "$3" -eq 0 ]]; then echo "$1 passed, $2 failed"; else echo "$1 passed, $2 failed, $3 skipped"; fi; }

# run_suite SUITE: tests two modules at a time. With engines, it tests several classes of one module instead.
run_suite() {
  local module modules limit=2 running=() started=() # by process ID
  modules="$(modules_of "$1")"
  [[ -n "$modules" ]] || fail "No module has a test of the suite $1."
  if needs_engines "$1"; then limit=1; fi
  rm -rf "${REPORTS:?}/$1" "target/calls/$1".*
  mkdir -p "$REPORTS/$1"
  say "running the suite $1 (logs: ${REPORTS#"$ROOT/"}/$1)"
  for module in $modules; do
    await_modules "$1" $((limit - 1))
    set -m # for a process group, with the programs that the tests start
    start_module "$1" "$module" </dev/null >"$REPORTS/$1/$module.log" 2>&1 &
    set +m
    running[$!]="$module" started[$!]=$SECONDS
  done
  await_modules "$1" 0
}

# await_modules SUITE COUNT: reports modules as they end, until at most so many remain in run_suite's `running`.
await_modules() {
  local process status
  while [[ ${#running[@]} -gt $2 ]]; do
    sleep 0.2
    for process in "${!running[@]}"; do
      if kill -0 "$process" 2>/dev/null; then continue; fi
      wait "$process" && status=0 || status=$?
      report_module "$REPORTS/$1/${running[process]}" "$status" $((SECONDS - started[process]))
      unset 'running[process]'
    done
  done
}

# start_module SUITE MODULE
start_module() {
  local options=("${TEST_JVM[@]}") classes
  # A scan of the class path would silently skip a class that cannot be loaded.
  mapfile -t classes < <(classes_of "$2")
  [[ "$1" != simulation ]] || options=("${SIMULATION_JVM[@]}")
  if needs_engines "$1"; then options+=(-Djunit.jupiter.execution.parallel.mode.classes.default=concurrent); fi
  [[ "$1" != integration ]] || options+=("-Djunit.jupiter.execution.parallel.config.fixed.parallelism=$LANES")
  cd "$ROOT/$2" || exit
  class_path="$PWD/target/test-classes:$PWD/target/classes:$(<target/suite-classpath)"
  start_junit "${options[@]}" -Dapiarist.suite="$1" -Dapiarist.report="$REPORTS/$1/$2" "${JUNIT[@]}" --details=none \
    --include-tag "$(tags_of "$1")" "${classes[@]/#/--select-class=}"
}

# Starts Java with `class_path`, and with the variables that the POMs give to Surefire.
start_junit() {
  unset AWS_ENDPOINT_URL
  export AWS_EC2_METADATA_DISABLED=true
  [[ "$PWD" == */infra-cdk ]] || export CDK_VALIDATION=false
  exec "$JAVA_HOME/bin/java" -ea --enable-native-access=ALL-UNNAMED -cp "$class_path" "$@"
}

# is_cut_off REPORT: a test may have ended its JVM, even with status 0.
is_cut_off() { [[ -e "$1.tsv" ]] && ! grep -q '^end' "$1.tsv"; }

# report_module REPORT STATUS SECONDS: prints the module's failures and counts, and adds these to the totals of test_suites.
report_module() {
  local passes failures skips
  touch "$1.tsv" "$1.failures"
  read -r passes failures skips < <(awk '{ n[$1]++ } END { print +n["passed"], +n["failed"], +n["skipped"] }' "$1.tsv")
  cat "$1.failures"
  if is_cut_off "$1" || [[ "$2" -ne 0 && "$failures" -eq 0 ]]; then
    echo "FAILED: the tests of ${1##*/} stopped with status $2. The start and end of ${1#"$ROOT/"}.log:"
    head -n 10 "$1.log"
    tail -n +11 "$1.log" | tail -n 30
    failures=$((failures + 1))
  fi
  printf '  %-10s %4d s  %s\n' "${1##*/}" "$3" "$(counts "$passes" "$failures" "$skips")"
  awk -F '\t' '$1 == "skipped" { print "    skipped " $2 ": " $4 }' "$1.tsv" | sort -u
  passed=$((passed + passes)) failed=$((failed + failures)) skipped=$((skipped + skips))
}
