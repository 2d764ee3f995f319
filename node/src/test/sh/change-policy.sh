#!/bin/sh
# Founds an overlay of node processes with random two-way links, a quarter of them behind NAT. While messages and port forwards run,
# it measures the overlay, asks what-if for a better policy, and runs the command that what-if prints.
# Exits with 0 if all members switch within two minutes, no session breaks, no message is lost, and after ten epochs the gain is
# within five percentage points of the predicted one. Exits with 1 if a check fails, and with 2 if it cannot start.
#
#   sudo EGOIST=./egoist NODES=20 node/src/test/sh/change-policy.sh FILE
#
# FILE is a matrix of round trips in ms, such as PlanetLab's. It is separated by commas or blanks, and may be compressed with gzip.
# NODES is 4 to 32, K defaults to 6, and EPOCH to 10 seconds, a sixth of a node's default.
# Needs root, iproute2, nftables, curl, jq, Python and a C compiler. KEEP=FOLDER keeps the logs.
# shellcheck disable=SC2317 # most functions are called through await and check
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
emulator=$(realpath "$(dirname "$0")/../resources/native/links.c")
sessions=$(realpath "$(dirname "$0")/sessions.py")
matrix=$(realpath -e "${1:-}") || exit 2
# shellcheck source=node/src/test/sh/members.sh
. "$(dirname "$0")/members.sh"
# shellcheck source=node/src/test/sh/network.sh
. "$(dirname "$0")/network.sh"
nodes=${NODES:-20}
epoch=${EPOCH:-10}
# Every fourth machine is the router of a hidden member.
members=$(seq "$nodes" | awk '{ print ($1 % 4 ? "n" : "h") $1 }')
last=$(echo "$members" | tail -n 1)
sources="n1 h4 n3"
# Each of these forwards a port to the other, along the overlay's links.
pairs="n2:$last h4:n3 $last:n1"

build_network() {
  emulate_plane "$emulator" "$nodes"
  # Adjacent hosts of a data set often share a site, so these are spread over the matrix.
  gzip -cdf "$matrix" | tr , ' ' | awk -v n="$nodes" '{ step = int(NF / n); a = NR / step }
    NR % step == 0 && a <= n { for (b = 1; b <= n; b++) if (a != b) print a, b, $(b * step) / 2, 0, 1000, 100 }' >&3
  for i in $(seq 4 4 "$nodes"); do
    add_nat "n$i" wire
    add_behind "h$i" 2 "n$i"
  done
}

found_overlay() {
  set -- --topics 'news from all' --expose '7000 to all' --relay all
  at n1 invite --name n1 --advertise "$net.1:61223" --for n2 "$@" --policy '{policy: close-random, close: 0}' --k "${K:-6}" \
    --protocol.epoch "${epoch}s" --protocol.ping "${epoch}s" >token || exit 1
  for name in ${members#n1}; do
    [ "$name" = n2 ] || at n1 invite --for "$name" >token || exit 1
    forward=$(echo "$pairs" | tr ' ' '\n' | sed -n "s/^$name:\(.*\)/7001 -> \1:7000 overlay/p" | head -n 1)
    at "$name" join "$@" --forward "$forward" <token >>"$name.log" || { tail -n 3 "$name.log" && exit 1; }
  done
  for name in $members; do subscribe "$name" && ln -s "$name/node.log" "$name-node.log"; done
}

knows_all_paths() { api "$1" deployment | jq -en "input | (.members | length) == $nodes and .missingPaths == 0"; } # MACHINE

# Whether the mean path cost changes by less than 1 % in two epochs. Starting the nodes and their streams keeps the shared cores
# busy, which lengthens the pings, and the moving averages forget that only gradually.
has_steady_costs() { # MACHINE
  before=$(api "$1" deployment | jq .meanCost)
  sleep $((2 * epoch))
  api "$1" deployment | jq -en "input | (.meanCost / $before - 1 | fabs) < 0.01"
}

# The messages are not durable, so no store hides a loss.
publish_until_done() { # MACHINE
  number=0
  while [ -d "$work" ] && [ ! -e finished ]; do
    number=$((number + 1))
    if api "$1" 'publish?topic=news' --data "$1-$number" >/dev/null; then echo "$1-$number" >>published; else touch refused; fi
    sleep 1
  done
}

start_traffic() {
  clients=
  for exit in $(echo "$pairs" | tr ' ' '\n' | cut -d : -f 2 | sort -u); do
    on "$exit" python3 "$sessions" serve 7000 3>&- >"$exit.serving" 2>>"$exit.log" &
    await test -s "$exit.serving"
  done
  for entry in $(echo "$pairs" | tr ' ' '\n' | cut -d : -f 1 | sort -u); do
    on "$entry" python3 "$sessions" talk 7001 finished 3>&- >"session-$entry.log" 2>&1 &
    clients="$clients $!"
    await grep -q connected "session-$entry.log"
  done
  publishers=
  for name in $sources; do
    publish_until_done "$name" 3>&- &
    publishers="$publishers $!"
  done
}

stop_traffic() {
  touch finished
  for client in $clients; do check "a session has lasted throughout" wait "$client"; done
  grep -h longest session-*.log
  for publisher in $publishers; do wait "$publisher"; done
  check "the nodes accepted every message" [ ! -e refused ]
  check_messages
}

build_network
found_overlay
await knows_all_paths n1
sleep $((3 * epoch))
start_traffic
await has_steady_costs n1

at n1 measurements --out delays.csv || exit 1
(cd n1 && nice "$egoist" sim run what-if --set network.latency.file=delays.csv --quiet 3>&- 2>../what-if.log) | tee answer.log
command=$(tail -n 1 answer.log | sed -n 's/^ *egoist node deploy/deploy/p')
[ -n "$command" ] || { cat what-if.log && echo "FAILED  what-if suggests no policy" && exit 1; }
began=$(date +%s)
eval "at n1 $command" | tee deploy.log
seconds=$(($(date +%s) - began))
check "all $nodes members have switched" grep -qx "$nodes of $nodes members switched" deploy.log
check "that took $seconds s, at most two minutes" [ "$seconds" -le 120 ]

sleep $((10 * epoch))
at n1 deploy --check | tee check.log
stop_traffic
predicted=$(tr '\n' ' ' <answer.log | sed -n 's/.* has \([0-9.]*\) % shorter.*/\1/p')
measured=$(sed -n 's/^mean path cost.*(\([-+0-9.]*\) %)$/\1/p' check.log | awk '{ print -$1 }')
check "the predicted gain, $predicted %, and the measured one, ${measured:-none} %, differ by at most five points" \
  awk "BEGIN { exit !(($predicted - ${measured:-1000}) ^ 2 <= 25) }"
finish
