#!/bin/sh
# Measures how many lines a second 'publish --lines' on one node brings to 'subscribe' on another, all on this machine.
# Exits with 0 if all lines arrive once and in order, with 1 if they do not, and with 2 if it cannot start.
#
#   EGOIST=./egoist node/src/test/sh/publish.sh [LINES]
#
# The nodes have the packaged heap, and use the ports 61231 to 61234 of ADDRESS (127.0.0.1). The rate needs an idle machine.
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
lines=${1:-300000}
address=${ADDRESS:-127.0.0.1}
packaged_heap=$(grep -oh -- '-Xm[snx][0-9]*m' "$(dirname "$0")/../../../packaging/egoist-node.options" "$(dirname "$0")/../../../packaging/egoist-node.service" | xargs)
"$egoist" node --version >/dev/null || exit 2 # builds once, before the nodes start
work=$(mktemp -d) && cd "$work" || exit 2
started=
trap 'echo "$started" | xargs kill 2>/dev/null; wait; cd / && rm -rf "$work"' EXIT
trap 'exit 2' INT TERM

(umask 077 && head -c 32 /dev/urandom | base64 >key)
for n in 1 2; do
  cat >"n$n.yaml" <<YAML
name: n$n
listen: $address:6123$n
data-dir: n$n
overlay: {bootstrap: "$address:6123$((3 - n))"}
security: {overlay-key-file: key}
api: {listen: "$address:6123$((n + 2))"}
topics: lines from n1
YAML
  JDK_JAVA_OPTIONS=$packaged_heap "$egoist" node start -c "n$n.yaml" >"n$n.log" 2>&1 &
  started="$started $!"
done
"$egoist" node status -c n2.yaml --api "$address:61234" --wait 120 >/dev/null || { cat ./*.log; exit 2; }

awk -v n="$lines" 'BEGIN { for (i = 1; i <= n; i++) printf "%099d\n", i }' >sent
"$egoist" node subscribe lines -c n2.yaml --count "$lines" --for 600 >received 2>subscriber.log &
subscriber=$!
started="$started $subscriber"
until [ -s subscriber.log ]; do sleep 1; done

began=$(date +%s)
"$egoist" node publish lines --lines -c n1.yaml <sent || exit 1
if ! wait "$subscriber" || ! cmp sent received; then
  cat subscriber.log
  exit 1
fi
seconds=$(($(date +%s) - began + 1)) # rounded up
echo "$lines lines of 100 bytes arrived in order within $seconds s, including the publisher's start: $((lines / seconds)) a second"
echo "CPU time of the two nodes since their start: $(ps -o time= -p "$(echo "$started" | xargs | tr ' ' ,)" | xargs)"
