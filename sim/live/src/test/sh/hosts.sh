#!/bin/sh
# Runs one scenario on four hosts with delays of 10 to 80 ms that the scenario does not know. The clock of one host is an hour ahead, and
# another has its listed address on no interface. Exits with 0 if all checks pass, with 1 if one fails, and with 2 if it cannot start.
#
#   sudo EGOIST=./egoist sim/live/src/test/sh/hosts.sh [guide] [failures] [agreement]
#
# Needs an idle machine, root, /dev/net/tun, iproute2, nftables and a C compiler. Everything runs in network namespaces of its own.
# The part 'guide' also needs OpenSSH and Python, but no idle machine. KEEP=FOLDER keeps the logs.
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
project=$(realpath "$(dirname "$0")/../../../../..")
node_tests=$project/node/src/test
parts=${*:-guide failures agreement}
# shellcheck source=node/src/test/sh/network.sh
. "$node_tests/sh/network.sh"
# shellcheck source=sim/live/src/test/sh/hosts-guide.sh
. "$project/sim/live/src/test/sh/hosts-guide.sh"

build_network() {
  cc -O2 -o links "$node_tests/resources/native/links.c" || exit 2
  for i in 1 2 3 4; do add_namespace "h$i"; done
  # The emulator ends with its input, that is, with this script. A late emulator would add delay.
  mkfifo settings
  nice -n -15 ./links "$prefix-h1" "$prefix-h2" "$prefix-h3" "$prefix-h4" <settings >links.log 2>&1 &
  exec 3>settings
  printf '%s\n' '1 2 10' '1 3 35' '1 4 80' '2 3 20' '2 4 60' '3 4 30' |
    awk '{ print $1, $2, $3, 0, 1000, 100; print $2, $1, $3, 0, 1000, 100 }' >&3
  await on h4 ip link show wire
  for i in 1 2 3; do on "h$i" ip address add "$net.$i/24" dev wire; done
  on h4 ip address add "$net.104/24" dev wire
  for i in 1 2 3 4; do on "h$i" ip link set wire up; done
  on h4 nft -f - <<RULES || exit 2
table ip rented {
  chain arriving { type filter hook prerouting priority -300; ip daddr $net.4 ip daddr set $net.104; }
  chain leaving { type filter hook postrouting priority 100; oifname "wire" ip saddr set $net.4; }
}
RULES
}

block() { # HOST MATCH
  on "$1" nft "table ip blocked { chain arriving { type filter hook input priority 0; iifname wire $2 drop; }; }"
}

start_hosts() { # NAME OPTION...
  name=$1
  shift
  started=
  for i in 3 1 4 2; do
    on "h$i" unshare --time --fork --monotonic $((i == 2 ? 3600 : 0)) "$egoist" sim run study.yaml --out "$name" \
      --hosts hosts.txt --place "$net.$i" --key-file run.key "$@" >"$name-$i.log" 2>&1 &
    started="$started $!"
  done
}

# Waits for all hosts, and sets $failures to the number that did not succeed.
await_hosts() {
  failures=0
  for process in $started; do wait "$process" || failures=$((failures + 1)); done
}

check_failures() {
  set -- --set peers=24 --set seeds=2 --set duration=2m --set warmup=1m --set speed-up=8
  block h3 'udp dport 21004'
  start_hosts blocked "$@"
  await_hosts
  check "one blocked port is named" grep -q "no answer from UDP port 21004 of the host $net.3" blocked-1.log
  check "all hosts end before the first cell" test "$failures" = 4 -a ! -e blocked
  on h3 nft delete table ip blocked

  start_hosts cut "$@"
  await grep -q 'seed 1' cut-3.log
  block h3 "ip saddr $net.2"
  await_hosts
  check "a cut between two further hosts fails the cell" grep -q "from the host $net.2 no longer reach the host $net.3" cut-1.log
  check "all hosts end by themselves" test "$failures" = 4
  on h3 nft delete table ip blocked

  start_hosts cut "$@"
  await_hosts
  check "the same command runs only the missing cell" test "$failures" = 0 -a "$(grep -c '^running' cut-3.log)" = 1
}

path_cost() { # FOLDER
  awk -F, 'NR == 1 { for (i = 1; i <= NF; i++) if ($i == "path_cost_mean") column = i } NR == 2 { print $column }' "$1/runs.csv"
}

check_agreement() {
  start_hosts real
  await_hosts
  check "600 peers run on four hosts" test "$failures" = 0
  cat real/host-delays.txt
  grep -E 'clock-|delay-error|late-timers|datagrams' real/measures.csv
  "$egoist" sim run real/simulation.yaml --out simulated >simulated.log 2>&1
  "$egoist" sim run real/simulation.yaml --out random --set policies=random-regular --set mode=game >random.log 2>&1
  "$egoist" sim compare real simulated
  real=$(path_cost real)
  simulated=$(path_cost simulated)
  random=$(path_cost random)
  check "paths of $real ms are within 5 % of the simulated $simulated ms" awk "BEGIN { exit !($real < 1.05 * $simulated && $real > 0.95 * $simulated) }"
  check "they are a quarter shorter than the $random ms of random links" awk "BEGIN { exit !($real < 0.75 * $random) }"
}

cat >study.yaml <<'SCENARIO'
mode: live
protocol: {view: partial}
peers: 600
k: 8
policies: bounded-best-response
seeds: 1
duration: 6m
warmup: 5m
sample: 20s
network: {latency: {model: euclidean, side: 5ms}}
compare: {by: path-cost}
SCENARIO
printf '%s\r\n' '# saved on Windows' "$net.1" "$net.2" "$net.3" "$net.4" >hosts.txt
(umask 077 && head -c 32 /dev/urandom | base64 >run.key)
"$egoist" sim validate study.yaml >validate.log && "$egoist" --live-jars >/dev/null || exit 2
build_network
case $parts in *guide*) check_guide ;; esac
case $parts in *failures*) check_failures ;; esac
case $parts in *agreement*) check_agreement ;; esac
finish
