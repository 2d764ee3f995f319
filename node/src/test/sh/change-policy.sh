#!/bin/sh
# Compares two policies in a study, and founds an overlay of eight node processes with the loser, on the study's delays. Then changes the
# members to the winner one by one, while they publish durable messages. Both overlays are recorded and simulated.
# Exits with 0 if they rank as in the study and no message is lost, with 1 if a check fails, and with 2 if it cannot start.
#
#   sudo EGOIST=./egoist node/src/test/sh/change-policy.sh
#
# Needs what record.sh needs. KEEP=FOLDER keeps the logs and results.
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
emulator=$(realpath "$(dirname "$0")/../resources/native/links.c")
# shellcheck source=node/src/test/sh/network.sh
. "$(dirname "$0")/network.sh"
numbers='1 2 3 4 5 6 7 8'
loser='{policy: close-random, close: 0}'
winner=bounded-best-response
settle_seconds=60
# Java processes that optimize at once would keep each other from answering in time.
export JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1

at() { # NUMBER ARGUMENT...
  (member=n$1 && shift && mkdir -p "$member" && cd "$member" && on "$member" "$egoist" "$@" 3>&- 2>>"../$member.log")
}

cost() { awk -F, -v policy="$2" 'index($1, policy) == 1 { print $6 }' "$1/summary.csv"; } # FOLDER POLICY

run_study() {
  { echo from,to,delay && plane_delays 8 | tr ' ' ,; } >delays.csv
  printf '%s\n' "mode: protocol" "k: 4" "policies: [$loser, $winner]" "warmup: 1m" "duration: 2m" "join-over: 10s" "sample: 5s" \
    "network: {latency: {model: matrix, file: delays.csv, kind: one-way, unit: ms}}" "protocol: {defaults: node, epoch: 5s, ping: 5s}" >study.yaml
  "$egoist" sim run study.yaml --out study --quiet || exit 1
}

found_overlay() {
  at 1 node invite --name n1 --listen "$net.1:61223" --topics 'count from all' --for n2 \
    --k 4 --policy "$loser" --set protocol.epoch=5s --set protocol.ping=5s >token || exit 1
  for i in ${numbers#1}; do
    [ "$i" = 2 ] || at 1 node invite --for "n$i" >token || exit 1
    at "$i" node join --listen "$net.$i:61223" --topics 'count from all' <token >>"n$i.log" || exit 1
  done
}

publish() { # NUMBER STEP
  seq -f "n$1-$2-%g" 10 | tee -a published | at "$1" node publish count --lines --durable || exit 1
}

# One batch is published just before its source stops, and another while a receiver is away.
change_policy() { # NUMBER
  sed -i "s/^policy:.*/policy: $winner/" "n$1/node.yaml"
  at "$1" node config check >>"n$1.log" || exit 1
  publish "$1" before
  at "$1" node leave --restart >>"n$1.log" || exit 1
  publish $(($1 % 8 + 1)) meanwhile
  at "$1" node start --background >>"n$1.log" || exit 1
  at "$1" node status --wait 60 >>"n$1.log" || exit 1
}

# shellcheck disable=SC2317 # called by check
all_run() { [ "$(at 5 node members | grep -c "$1")" = 8 ]; } # POLICY

# shellcheck disable=SC2317 # called by check
has_each_message() { # NUMBER
  [ "$(at "$1" node subscribe count --session kept --count "$(wc -l <published)" --for 60 | sort)" = "$(sort published)" ]
}

record() { at 5 sim record --for "$2" --out "../$1" --quiet >"$1.log" || exit 1; } # FOLDER TIME

# shellcheck disable=SC2317 # called by check
is_consistent() { # FOLDER
  "$egoist" sim run "$1/scenario.yaml" --set seeds=20 --out "$1-simulated" --quiet >>"$1.log" 2>&1 &&
    "$egoist" sim compare "$1" "$1-simulated" | tee "$1.txt" && grep -Eq '[|] (equal|unclear) ' "$1.txt"
}

run_study
emulate_plane "$emulator" 8
found_overlay
check "all members run the founder's policy" all_run close-random
for i in 2 5 8; do at "$i" node subscribe count --session kept --for 1 || exit 1; done
sleep "$settle_seconds"
record before 40s
for i in $numbers; do
  change_policy "$i"
  [ "$i" != 4 ] || record mixed 10s
done
check "all members run the winner" all_run "$winner"
for i in 2 5 8; do check "n$i has each of $(wc -l <published) durable messages once" has_each_message "$i"; done
sleep "$settle_seconds"
record after 40s
for i in $numbers; do
  ip netns pids "$prefix-n$i" | xargs -r kill -9
done

check "halfway, the changed members are a group" grep -q "^    policy: {policy: $winner" mixed/scenario.yaml
for pair in "$(cost study "$winner") < $(cost study close-random)" "$(cost after "$winner") < $(cost before close-random)"; do
  check "the winner costs less: $pair" awk "BEGIN { exit !($pair) }"
done
for overlay in before after; do check "the overlay $overlay the change is consistent with its simulation" is_consistent "$overlay"; done
[ -z "${KEEP:-}" ] || { mkdir -p "$KEEP" && cp -r study before* mixed after* "$KEEP"; }
finish
