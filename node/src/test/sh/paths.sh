#!/bin/sh
# Carries streams over the links of node processes.
# Exits with 0 if all checks pass, with 1 if one fails, and with 2 if it cannot start.
#
#   sudo EGOIST=./egoist node/src/test/sh/paths.sh CASE
#
#   chain [SECONDS]     Six members can talk only to their neighbours. No will may fire for 600 s, and a download and an ssh
#                       session must survive the restart and the crash of a middle member.
#   throughput          Compares one and four relays in that chain with as many HAProxy processes.
#   paused              With the packaged heap, 60 paused downloads must not hold up another stream, directly or over relays.
#   crowd               With that heap, 1,024 streams over a relay pause in both directions, and must then be whole.
#   delays FILE         Twenty members hold 100 sessions that are pinned to the links. Their mean round trip must be within 5 % of
#                       their links' delays. FILE is a matrix of round trips in ms, separated by blanks, such as PlanetLab's.
#
# Needs root, iproute2, nftables, curl, jq, Python and a C compiler, and OpenSSH, mosquitto's clients, iperf3 and HAProxy for the
# chain. KEEP=FOLDER keeps the logs.
# shellcheck disable=SC2317 # most functions are called through await and check
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
here=$(realpath "$(dirname "$0")")
[ "${1:-}" != delays ] || matrix=$(realpath -e "${2:-}") || exit 2
# shellcheck source=node/src/test/sh/network.sh
. "$here/network.sh"
(umask 077 && head -c 32 /dev/urandom | base64 >key)

at() { # NUMBER ARGUMENT...
  (number=$1 && shift && cd "n$number" && on "n$number" "$egoist" node "$@" 3>&- 2>>"../n$number.log")
}

get() { on "n$1" curl -sf --noproxy '*' "http://127.0.0.1:61224/v1/$2" 3>&-; }

configure() { # NUMBER SEED LINE...
  number=$1 seed=$2
  shift 2
  mkdir "n$number"
  printf '%s\n' "name: n$number" "listen: $net.$number:61223" "security.overlay-key-file: $work/key" "overlay.bootstrap: $net.$seed:61223" \
    'policy: balanced-best-response' 'k: 6' 'relay: all' 'limits.relay-rate: 100000000' "$@" >"n$number/node.yaml"
}

start() { at "$1" start >>"n$1.log" & }

# Without 'input', jq 1.6 would succeed when the node does not answer.
knows_all() { get "$1" status | jq -en "input | .ready and .cost.reachable == $2 - 1"; }

start_chain() {
  add_chain 6
  configure 1 2 'forward: 2222 -> n6:22, 8080 -> n6:80, 5206 -> n6:5201, 5203 -> n3:5201' 'topics: state from all' 'mqtt.listen: 1883'
  configure 3 2 'expose: 5201 to n1'
  configure 6 5 'expose: 22 to n1, 80 to n1, 5201 to n1' 'mqtt.listen: 1883'
  for i in 2 4 5; do configure "$i" $((i - 1)); done
  for i in $(seq 6); do start "$i"; done
  await knows_all 1 6
}

mqtt() { # NUMBER ARGUMENT...
  number=$1
  shift
  on "n$number" mosquitto_sub -u "n$number" -P "$(find "n$number" -name mqtt.token -exec cat {} +)" "$@"
}

has_grown() { [ "$(wc -c <"$1")" -gt "$2" ]; }

awaits_progress() { await has_grown download $(($(wc -c <download) + 20000000)); }

chain() { # [SECONDS]
  start_chain
  for i in 1 6; do await mqtt "$i" -t state -E; done
  mqtt 1 -t state >wills &
  subscriber=$!
  mqtt 6 -t nothing --will-topic state --will-payload gone --will-qos 1 &
  sleep "${1:-600}"
  check "the subscriber is connected" kill -0 "$subscriber"
  check "no will has fired in ${1:-600} s" [ ! -s wills ]

  ssh-keygen -q -t ed25519 -N '' -f host_key
  ssh-keygen -q -t ed25519 -N '' -f id
  mkdir -p /run/sshd site
  on n6 /usr/sbin/sshd -f /dev/null -h "$work/host_key" -o ListenAddress=127.0.0.1 -o "AuthorizedKeysFile=$work/id.pub" -o StrictModes=no \
    -o PidFile=none
  head -c 300000000 /dev/urandom >site/file
  on n6 python3 -m http.server -b 127.0.0.1 -d site 80 >/dev/null 2>&1 &
  await on n1 curl -sfI --noproxy '*' http://127.0.0.1:8080/file
  : >download
  # The client is slower than the path, so all buffers on the way are full.
  on n1 curl -sf --noproxy '*' --limit-rate 2M -o download http://127.0.0.1:8080/file &
  downloader=$!
  { until [ -e restarted ]; do date +%s%N | tee -a typed && sleep 0.2; done; } |
    on n1 ssh -F /dev/null -i id -p 2222 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR 127.0.0.1 cat >echoed &
  session=$!
  awaits_progress
  at 1 streams
  at 3 leave --restart
  await is_down 3
  start 3
  await knows_all 3 6
  awaits_progress
  ip netns pids "$prefix-n4" | xargs kill -9
  start 4
  await knows_all 4 6
  check "the download is still running after both restarts" kill -0 "$downloader"
  touch restarted
  check "the download ends normally" wait "$downloader"
  check "it has every byte" cmp download site/file
  check "the ssh session ends normally" wait "$session"
  check "it has echoed each of $(wc -l <typed) lines" cmp typed echoed

  await knows_all 1 6
  sleep 10
  # The crash of n4 has cut n6 off, which also fires a will. Its client therefore states another.
  mqtt 6 -t nothing --will-topic state --will-payload crashed --will-qos 1 &
  sleep 10
  ip netns pids "$prefix-n6" | xargs kill -9
  killed=$(date +%s)
  await grep -q crashed wills
  echo "the will of n6 arrives $(($(date +%s) - killed)) s after its crash"
}

is_down() { [ -z "$(ip netns pids "$prefix-n$1")" ]; }

# Prints the median of three downloads, after one that warms the JVMs up.
megabits() { # PORT
  for run in 0 1 2 3; do
    rate=$(on n1 iperf3 -J -R -t 8 -O 1 -c 127.0.0.1 -p "$1" | jq '.end.sum_received.bits_per_second / 1e6 | round')
    [ "$run" = 0 ] || echo "$rate"
    sleep 1
  done | sort -n | sed -n 2p
}

# Starts HAProxy on n1 up to the given member, as the nodes run, but without encryption.
proxy_chain() { # LAST PORT
  for i in $(seq "$1"); do
    next=$net.$((i + 1)):$2
    [ "$i" != "$1" ] || next=127.0.0.1:5201
    printf 'listen chain\n mode tcp\n timeout connect 5s\n timeout client 1m\n timeout server 1m\n bind :%s\n server next %s\n' "$2" "$next" >"proxy-$2-$i"
    on "n$i" haproxy -D -f "proxy-$2-$i"
  done
}

throughput() {
  start_chain
  for i in 3 6; do on "n$i" iperf3 -s -D -B 127.0.0.1; done
  proxy_chain 3 6203
  proxy_chain 6 6206
  await on n1 iperf3 -n 1M -c 127.0.0.1 -p 5206
  echo "one relay: $(megabits 5203) Mbit/s; HAProxy: $(megabits 6203) Mbit/s"
  echo "four relays: $(megabits 5206) Mbit/s; HAProxy: $(megabits 6206) Mbit/s"
}

start_packaged() { # MEMBERS
  export JDK_JAVA_OPTIONS='-Xmx192m -XX:NewSize=4m -XX:MaxNewSize=16m -XX:+ExitOnOutOfMemoryError'
  add_chain "$1"
  configure 1 2 "forward: $(seq 2 "$1" | sed 's/.*/520& -> n&:5201/' | paste -sd,)"
  for i in $(seq 2 "$1"); do
    configure "$i" $((i - 1)) 'expose: 5201 to n1' 'limits.relayed: 4096'
    on "n$i" python3 "$here/stream_times.py" serve 5201 &
  done
  for i in $(seq "$1"); do start "$i"; done
  await knows_all 1 "$1"
}

paused() {
  start_packaged 4
  for i in 2 3 4; do
    check "no stream holds up another over $((i - 2)) relays" on n1 python3 "$here/stream_times.py" beside 60 "127.0.0.1:520$i"
  done
}

crowd() {
  prlimit --pid $$ --nofile=16384
  start_packaged 3
  # All namespaces share the kernel's memory for TCP, so their buffers must not grow. A maximum in tcp_rmem would not do,
  # because Linux then drops segments that it has invited, and both directions of such a connection stall for minutes.
  for i in 1 2 3; do
    on "n$i" sysctl -q net.ipv4.tcp_moderate_rcvbuf=0 net.ipv4.tcp_rmem='4096 65536 6291456' net.ipv4.tcp_wmem='4096 16384 32768'
  done
  check "all streams are whole" on n1 python3 "$here/stream_times.py" crowd 1024 127.0.0.1:5203
  check "no link was lost" [ -z "$(grep link-lost n?.log)" ]
}

delays() {
  # Java processes that optimize at once would keep each other from answering in time.
  export JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1
  export EXACT_DELAYS=1
  emulate_plane "$here/../resources/native/links.c" 20
  # Neither the emulator nor the clients and servers may wait for the cores that all nodes share.
  chrt -f -p 2 $!
  # Adjacent hosts of a data set often share a site, so these are spread over the matrix.
  awk '{ step = int(NF / 20); a = NR / step }
    NR % step == 0 && a <= 20 { for (b = 1; b <= 20; b++) if (a != b) print a, b, $(b * step) / 2, 0, 1000, 100 }' "$matrix" | tee wires >&3
  for i in $(seq 20); do
    configure "$i" $((i == 1 ? 2 : 1)) 'expose: 7 to all' \
      "forward: $(for step in 1 4 7 11 16; do printf '%d -> n%d:7 overlay, ' $((7000 + step)) $(((i + step - 1) % 20 + 1)); done | sed 's/, $//')"
    on "n$i" chrt -f 1 python3 "$here/round_trips.py" echo 3>&- &
    start "$i"
    [ "$i" = 1 ] || await get "$i" status
  done
  for i in $(seq 20); do await knows_all "$i" 20; done
  sleep 20
  clients=
  for i in $(seq 20); do
    on "n$i" chrt -f 1 python3 "$here/round_trips.py" measure "$net.$((i % 20 + 1))" 7001 7004 7007 7011 7016 >"n$i.trips" 3>&- &
    clients="$clients $!"
    sleep 2 # two cores cannot make all handshakes at once before they time out
  done
  for client in $clients; do wait "$client" || exit 1; done
  check "the sessions are as fast as their links" python3 "$here/round_trips.py" judge wires ./*.trips
}

case ${1:-} in
  chain | throughput | paused | crowd | delays) "$@" ;;
  *) echo "usage: $0 chain [SECONDS] | throughput | paused | crowd | delays FILE" >&2 && exit 2 ;;
esac
finish
