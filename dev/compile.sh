#!/usr/bin/env bash
# compile.sh MODULE: compiles what has changed in a module, in its tests and in the modules that they use. Prints the tests'
# class path. Needs JAVA_HOME, and MAVEN after a change of a POM.
#
# A source is compiled if its checksum is new, or if the signatures or constants of a type that it uses have changed. The classes
# go to target/quick, so that Maven never takes them for checked ones.
set -euo pipefail
shopt -s nullglob
cd "$(dirname "$0")/.."
export LC_ALL=C
readonly QUICK="$PWD/target/quick"
readonly COMPILED="$QUICK/compiled" # the checksum and name of each source whose classes are up to date
readonly JVM=(-J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC)

# Starts afresh, with the class paths from Maven, if a POM, the JDK or this script has changed.
resolve_dependencies() {
  local setup pom
  setup="$(echo "$PWD" | cat - pom.xml ./*/pom.xml "$JAVA_HOME/release" dev/compile.sh | sha1sum)"
  [[ ! -e "$QUICK/setup" || "$(<"$QUICK/setup")" != "$setup" ]] || return 0
  echo "apiarist: asking Maven for the class paths" >&2
  rm -rf "$QUICK"
  "$MAVEN" -q -B -Dquick -Dmaven.main.skip -Dmaven.resources.skip test-compile dependency:build-classpath \
    -Dmdep.outputFile=target/test-classpath >&2
  for pom in */pom.xml; do
    mkdir -p "$QUICK/${pom%/*}"
    # Maven names another module by its folder of classes or by its jar. Both become MODULE/src/main or MODULE/src/test.
    { printf '%s\n' "${pom%/*}"/src/{test,main} && tr : '\n' <"${pom%/*}/target/test-classpath"; } |
      sed -E 's#.*/([^/]+)/target/(test-classes|[^/]*-tests\.jar)$#\1/src/test#; s#.*/([^/]+)/target/[^/]+$#\1/src/main#' \
        >"$QUICK/${pom%/*}/dependencies"
  done
  touch "$COMPILED"
  echo "$setup" >"$QUICK/setup"
}

# The folders end as Maven's do, because ArchUnit tells tests by them.
classes_of() { if [[ "$1" == */test ]]; then echo "$QUICK/${1%%/*}/target/test-classes"; else echo "$QUICK/${1%%/*}/target/classes"; fi; }

class_path() {
  local entry
  while read -r entry || [[ -n "$entry" ]]; do
    if [[ "$entry" == /* ]]; then echo "$entry"; else printf '%s\n' "$(classes_of "$entry")" "$PWD/$entry/resources"; fi
  done <"$QUICK/$1/dependencies" | paste -s -d : -
}

# Prints a line for each of the class files, with all that other classes can see of it, in order.
signatures() {
  [[ $# -eq 0 ]] || "$JAVA_HOME/bin/javap" "${JVM[@]}" -constants "$@" | awk '!/^Compiled from/ { printf "%s", $0 } /^}/ { print "" }'
}

# Reads patterns for sources, and marks these as not compiled.
forget() {
  grep -vFf - "$COMPILED" >"$COMPILED.new" || true
  mv "$COMPILED.new" "$COMPILED"
}

# forget_users NAMES: marks every source that uses one of these types, or a subtype, as not compiled, in all modules.
forget_users() {
  local types='' all="$1"
  while [[ "$types" != "$all" ]]; do
    types="$all"
    all="$({ echo "$types"; grep -rlzE --include='*.java' "(extends|implements)[^{;]*\\b(${types//$'\n'/|})\\b" ./*/src | names || true; } | sort -u)"
  done
  # A class can use a type that its source does not name, and a source can use a constant that leaves no trace in its class.
  { grep -rlawF --include='*.java' --include='*.class' "$types" ./*/src "$QUICK" || true; } | names | sed 's#.*#/&.java#' | forget
}

# Turns the names of files or classes into the simple names of their top-level types.
names() { sed -E 's/\.(java|class)$//; s/\$.*//; s#.*[./]##'; }

# remove_orphans SOURCES CLASSES: removes the classes of deleted sources.
remove_orphans() {
  local orphans orphan
  orphans="$(comm -13 <(cd "$1" && find . -name '*.java' | sed 's/\.java$//' | sort) \
    <(cd "$2" && find . -name '*.class' | sed -E 's/(\$.*)?\.class$//' | sort -u))"
  [[ -n "$orphans" ]] || return 0
  forget_users "$(names <<<"$orphans")"
  for orphan in $orphans; do
    echo "$1/${orphan#./}.java" | forget
    rm -f "$2/$orphan"{.class,\$*.class}
  done
}

# compile MODULE/src/main, or MODULE/src/test
compile() {
  local sources="$1/java" classes stale files file old new changed
  [[ -d "$sources" ]] || return 0
  classes="$(classes_of "$1")"
  [[ ! -d "$classes" ]] || remove_orphans "$sources" "$classes"
  while stale="$(find "$sources" -name '*.java' -exec sha1sum {} + | grep -vxFf "$COMPILED")"; do
    mapfile -t files < <(cut -c 43- <<<"$stale")
    echo "apiarist: compiling ${#files[@]} of the files in $sources" >&2
    rm -rf "$QUICK/new"
    "$JAVA_HOME/bin/javac" "${JVM[@]}" -encoding UTF-8 -g -proc:none -implicit:none -Xlint:none \
      -cp "$(class_path "${1%%/*}")" -d "$QUICK/new" "${files[@]}" >&2
    old=()
    for file in "${files[@]#"$sources/"}"; do old+=("$classes/${file%.java}".[c]lass "$classes/${file%.java}"\$*.class); done
    if [[ -d "$classes" ]]; then
      mapfile -t new < <(find "$QUICK/new" -name '*.class')
      # The types whose lines differ, with their supertypes: a switch over a sealed type needs to know a new subtype.
      changed="$({ signatures "${old[@]}" && signatures "${new[@]}"; } | sort | uniq -u | sed 's/{.*//; s/\$[^ ,<>]*//g' | tr -s ' ,<>' '\n' |
        sed -n '/^dev\.apiarist\./s/.*\.//p' | sort -u)"
      [[ -z "$changed" ]] || forget_users "$changed"
    fi
    printf '%s\n' "${files[@]}" | forget
    rm -f "${old[@]}"
    mkdir -p "$classes"
    cp -R "$QUICK/new/." "$classes"
    echo "$stale" >>"$COMPILED"
  done
}

mkdir -p target
exec 9>"$QUICK.lock"
flock 9
resolve_dependencies
for module in $(dev/modules.sh); do
  for part in "$module"/src/{main,test}; do
    if grep -qxF "$part" "$QUICK/$1/dependencies"; then compile "$part"; fi
  done
done
dev/version.sh "$QUICK/functions/target/classes/dev/apiarist/cluster/version.txt"
class_path "$1"
