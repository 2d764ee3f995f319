#!/bin/sh
# Fails a build in which -Dtest has matched no test; Surefire can check only one module at a time.
# Maven calls this after the tests of each module, and the last call decides.
# Usage: named-tests.sh BUILD_ID REPORT_FOLDER MODULES
set -eu
folder=$(dirname "$0")/../target/named-tests
mkdir -p "$folder"

outcome=none
for report in "$2"/TEST-*.xml; do
  if grep -qsF "$1" "$report" && grep -q '<testcase' "$report"; then
    outcome=ran
    break
  fi
done
echo "$outcome" >> "$folder/$1"

modules=$(printf '%s\n' "$3" | tr , '\n' | grep -c MavenProject:)
if [ "$(grep -c none "$folder/$1")" -ge "$modules" ]; then
  echo "[ERROR] -Dtest matches no test. Check the name, the module after -pl, and whether the test needs a profile." >&2
  exit 1
fi
