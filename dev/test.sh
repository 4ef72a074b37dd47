#!/usr/bin/env bash
# ./apiarist test: reads the arguments, and runs suites, single classes or Maven.

# shellcheck source=jobs.sh
source "$ROOT/dev/jobs.sh"
# shellcheck source=suites.sh
source "$ROOT/dev/suites.sh"

choose_tests() {
  cd "$ROOT" || exit
  trap stop_foreground EXIT
  if LC_ALL=C grep -q '[^ -~]' <<<"$ROOT$HOME"; then use_utf8; fi
  case "${1:-}" in
    --all) exec .ci/run "$@" ;;
    --only) test_suites "${@:2}" ;;
    --machines) test_machines "${@:2}" ;;
    --week) test_week "${@:2}" ;;
    '' | -* | *:*) test_with_options "$@" ;; # A goal of Maven has a colon.
    *) test_classes "$@" ;;
  esac
}

# test_machines [CLASS[#METHOD]]... [-DNAME=VALUE]...: the tests with guests in QEMU. Their names end with IT, so Maven does not run them.
test_machines() {
  local void="$ROOT/target/machines/void" reasons status=0
  { [[ "$(id -u)" -eq 0 && "$(uname -m)" == x86_64 ]] && on_debian; } || fail "Real machines need root on Debian or Ubuntu, on x86_64."
  need_packages qemu-system-x86 qemu-utils genisoimage dpkg-dev e2fsprogs iproute2 iptables gcc libc6-dev
  [[ " $*" == *' '[!-]* ]] || set -- NodeSurvivalIT DefaultNetworkingIT ManagerRestoreIT "$@"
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

# test_with_options [--lint] [ARGUMENTS FOR MAVEN]
test_with_options() {
  local argument lint=() arguments=()
  for argument in "$@"; do
    case "$argument" in
      --lint) lint=(lint) ;;
      --share | --share=*) fail "There are no shares." "Run ./apiarist test --only integration daily" ;;
      --all | --only | --machines | --week) fail "$argument must be the first argument." "See ./apiarist test --help" ;;
      *) arguments+=("$argument") ;;
    esac
  done
  if [[ ${#arguments[@]} -eq 0 ]]; then
    test_suites quick "${lint[@]}"
    return
  fi
  find_test_tools
  find_maven
  if [[ ${#lint[@]} -gt 0 ]]; then
    lint_scripts
    maven_with_linters verify "${arguments[@]}"
  else
    maven_without_linters -Dmaven.test.skip=false verify "${arguments[@]}"
  fi
}

# test_classes CLASS[$NESTED][#METHOD]... [-DNAME=VALUE]...: a class is a simple name, a qualified name or a file.
test_classes() {
  local argument name matches file tests=() properties=() status=0
  for argument in "$@"; do
    case "$argument" in
      -D*) properties+=("$argument") && continue ;;
      -*) fail "$argument does not go with the name of a class." "For Maven: ./apiarist test -pl MODULE -am -Dtest=CLASS …" ;;
    esac
    name="${argument%%[#$]*}" && file="${name%.java}" && file="${file##*src/test/java/}"
    mapfile -t matches < <(LC_ALL=C find -- */src/test/java -ipath "*/${file//.//}.java")
    [[ ${#matches[@]} -gt 0 ]] || fail "There is no test class $file." "Name a class, such as ConsolidationTest, or its file. For a suite: ./apiarist test --only SUITE"
    for file in "${matches[@]}"; do tests+=("${file%.java}${argument#"$name"}"); done
  done
  for name in "${tests[@]}"; do test_class "$name" "${properties[@]}" || status=1; done
  return "$status"
}

# test_class FILE[$NESTED][#METHOD] [PROPERTIES]: the file has no ending. A JVM for each, so that no name passes without a test.
test_class() {
  local module="${1%%/*}" file="${1%%[#$]*}.java" name="${1#*/java/}" status=0
  local options=("${TEST_JVM[@]}") selected report="$ROOT/target/report-$$"
  name="${name//\//.}"
  selected=(--select-class "${name%%#*}")
  [[ "$name" != *'#'* ]] || selected+=(--include-methodname ".*#${name#*#}")
  [[ "$file" != */simulation/* ]] || options=("${SIMULATION_JVM[@]}")
  compile "$module"
  if [[ "$module" == e2e ]] || needs_docker "$file"; then
    # The quick tests of e2e need no Docker.
    if needs_docker "$file"; then find_test_tools; else find_node; fi
    build
    class_path+=":$ROOT/functions/target" # the CDK app looks for apiarist-lambda.zip on the class path
  fi
  say "$name"
  (cd "$ROOT/$module" && start_junit "${options[@]}" -Dapiarist.report="$report" "${@:2}" "${JUNIT[@]}" --details=summary "${selected[@]}") || status=$?
  [[ "$status" -ne 2 ]] || say "$name has no test of that name that can run here."
  if is_cut_off "$report"; then say "Java stopped before the end of $name." && status=1; fi
  rm -f "$report".*
  return "$status"
}

# needs_docker FILE: a class may inherit its tag from a contract.
needs_docker() { [[ "$1" == *IT.java ]] || grep -qE '@Tag\("integration"\)|extends Real\w+Contract' "$1"; }
