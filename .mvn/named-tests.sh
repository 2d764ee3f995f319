#!/bin/sh
# Fails a build in which -Dtest, or a class name in its list, has matched no test; Surefire can check only one module at a time.
# Maven calls this after the tests of each module, and the last call decides.
# Usage: named-tests.sh BUILD_ID REPORT_FOLDER MODULES TESTS
set -eu
folder=$(dirname "$0")/../target/named-tests
mkdir -p "$folder"

fail() {
  echo "[ERROR] -Dtest=$1 matches no test. Check the name, the module after -pl, and whether the test needs a profile." >&2
  exit 1
}

# Each module adds one line, with the names of its reports.
reports=
for report in "$2"/TEST-*.xml; do
  if grep -qsF "$1" "$report" && grep -q '<testcase' "$report"; then
    reports="$reports ${report##*/}"
  fi
done
echo "$reports" >> "$folder/$1"

modules=$(printf '%s\n' "$3" | tr , '\n' | grep -c MavenProject:)
if [ "$(grep -c '' "$folder/$1")" -lt "$modules" ]; then exit 0; fi

grep -q TEST- "$folder/$1" || fail "$4"
# Patterns, exclusions and methods are not checked one by one.
for class in $(printf '%s\n' "$4" | tr ', ' '[\n*]' | sed 's/#.*//' | grep -Ex '[A-Za-z0-9_]+'); do
  grep -q "[.]${class}[.\$]" "$folder/$1" || fail "$class"
done
