#!/bin/sh
# Founds an overlay of node processes with the README's commands.
# Exits with 0 if all checks pass, with 1 if one fails, and with 2 if it cannot start.
#
#   sudo EGOIST=./egoist node/src/test/sh/hubs.sh CASE
#
#   laptops [FLAG]...   One server, which gets the flags, admits 15 laptops, each behind its own NAT. All must get a message.
#   crash FILE          Thirty open members publish durable messages, and the three busiest are killed. No survivor may miss a
#                       survivor's message. FILE is a matrix of round trips in ms, separated by blanks, such as PlanetLab's.
#
# Needs root, iproute2, nftables, curl, jq and a C compiler. KEEP=FOLDER keeps the logs.
# shellcheck disable=SC2317 # most functions are called through await and check
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
emulator=$(realpath "$(dirname "$0")/../resources/native/links.c")
[ "${1:-}" != crash ] || matrix=$(realpath -e "${2:-}") || exit 2
# shellcheck source=node/src/test/sh/members.sh
. "$(dirname "$0")/members.sh"
# shellcheck source=node/src/test/sh/network.sh
. "$(dirname "$0")/network.sh"
settle_seconds=180

found_overlay() { # [FLAG]...
  at n1 invite --name n1 --topics 'news from all' --for n2 "$@" >token || exit 1
  for name in ${members#n1}; do
    [ "$name" = n2 ] || at n1 invite --for "$name" >token || exit 1
    at "$name" join --topics 'news from all' <token >>"$name.log" || { tail -n 3 "$name.log" && exit 1; }
  done
  for name in $members; do subscribe "$name"; done
}

publish() { # MACHINE NUMBER
  api "$1" 'publish?topic=news&durable=true' --data "$1-$2" >/dev/null && echo "$1-$2" >>published
}

# Prints each link between the running members, from each end that holds it.
links() {
  for name in $members; do api "$name" neighbors; done |
    jq -rs --arg all "$members" '($all | split("\n")) as $names | to_entries[] | .key as $at | .value.neighbors[]
      | select(.name | IN($names[])) | "\($names[$at]) \(.name)"' | sort -u
}

is_connected() {
  links | awk -v parts="$(echo "$members" | wc -w)" '
    function root(name) { while (name in parent) name = parent[name]; return name }
    { one = root($1); other = root($2); if (one != other) { parent[one] = other; parts-- } }
    END { exit parts != 1 }'
}

# Whether a member's own view has a path to each running member, and to no other.
knows_all_paths() { # MACHINE
  api "$1" status | jq -en "input | .cost.reachable == $(echo "$members" | wc -w) - 1"
}

laptops() { # [FLAG]...
  members=$(seq -f n%g 16)
  add_namespace hub
  add_bridge hub "$net.254"
  add_public n1 1
  for i in $(seq 2 16); do
    add_router "r$i" "$i"
    add_behind "n$i" 2 "r$i"
  done
  found_overlay "$@"
  check "the links connect all members" is_connected
  publish n1 1 && publish n16 1 || exit 1
  check_messages
}

crash() {
  members=$(seq -f n%g 30)
  emulate_plane "$emulator" 30
  # Adjacent hosts of a data set often share a site, so these are spread over the matrix.
  awk '{ step = int(NF / 30); a = NR / step }
    NR % step == 0 && a <= 30 { for (b = 1; b <= 30; b++) if (a != b) print a, b, $(b * step) / 2, 0, 1000, 100 }' "$matrix" >&3
  found_overlay --advertise "$net.1:61223"
  sleep "$settle_seconds"
  links | cut -d ' ' -f 1 | uniq -c | sort -rn | head -n 3 | tee busiest
  members=$(echo "$members" | grep -Fxv "$(awk '{ print $2 }' busiest)")
  for round in $(seq 20); do
    [ -d "$work" ] || break # the script has failed
    for name in $members; do publish "$name" "$round" || touch refused; done
    sleep 1
  done &
  publisher=$!
  await grep -q -e '-5$' published
  while read -r _ name; do ip netns pids "$prefix-$name"; done <busiest | xargs kill -9
  killed=$(date +%s%3N)
  await is_connected
  echo "the links connect all survivors within $(($(date +%s%3N) - killed)) ms"
  for name in $members; do await knows_all_paths "$name"; done
  echo "all survivors know their new paths within $(($(date +%s%3N) - killed)) ms"
  check "messages still flow" kill -0 "$publisher"
  wait "$publisher"
  check "the nodes accepted every message" [ ! -e refused ]
  check_messages
}

case ${1:-} in
  laptops | crash) "$@" ;;
  *) echo "usage: $0 laptops [FLAG]... | crash FILE" >&2 && exit 2 ;;
esac
finish
