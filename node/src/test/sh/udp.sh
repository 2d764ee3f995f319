#!/bin/sh
# Runs real UDP programs through forwards from one member, laptop, to another, nas.
# Exits with 0 if all checks pass, with 1 if one fails, and with 2 if it cannot start.
#
#   sudo EGOIST=./egoist node/src/test/sh/udp.sh CASE
#
#   kept-ports     dig, iperf3 and WireGuard; each member is behind a NAT that keeps ports, and they punch holes
#   random-ports   the same behind NATs with random ports; a shorter relay appears, and then vanishes
#   one-nat        the same with both behind one NAT
#   tcp-only       the same behind firewalls that allow only outbound TCP, with the same changes of relay
#   figures        loss and CPU time at 20,000 datagrams a second between open members, and the time to leave a dead route;
#                  needs an idle machine, and net.core.rmem_max and wmem_max of 2 MiB or more
#
# Needs root, iproute2, nftables, a C compiler, curl, python3, ping, dig, dnsmasq, iperf3, wg, and wireguard-go if the kernel has no WireGuard.
# Everything runs in network namespaces of its own. KEEP=FOLDER keeps the logs.
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
here=$(dirname "$(realpath "$0")")
case=${1:-}
packaged_heap=$(grep -oh -- '-Xm[snx][0-9]*m' "$here"/../../../packaging/egoist-node.options "$here/../../../packaging/egoist-node.service" | xargs)
# shellcheck source=node/src/test/sh/network.sh
. "$here/network.sh"

# A public machine at the end of a cable with that one-way delay. The machine "cable" answers ARP requests for it.
add_distant() { # NAME NUMBER MILLISECONDS
  add_namespace "$1"
  add_public cable 253
  cc -O2 -o links "$here/../resources/native/links.c" && mkfifo settings || exit 2
  (./links "$prefix-cable" "$prefix-$1" <settings >cable.log 2>&1 &)
  exec 3>settings
  printf '%s 0 1000 100\n' "1 2 $3" "2 1 $3" >&3
  await on "$1" ip link set wire up
  on "$1" ip address add "$net.$2/24" dev wire
  on "$1" ip route add default dev wire
  on cable ip link set wire up
  on cable ip route add "$net.$2" dev wire
  on cable sh -c 'cd /proc/sys/net/ipv4 && echo 1 >ip_forward && echo 1 >conf/eth0/proxy_arp && echo 0 >neigh/eth0/proxy_delay'
}

start() { # NAME [CONFIGURATION LINE]...
  name=$1
  shift
  [ "$name" = far ] || set -- "$@" "overlay: {bootstrap: '$net.1:61223'}"
  printf '%s\n' "name: $name" "data-dir: $name.data" "security: {overlay-key-file: key}" "$@" >"$name.yaml"
  ip netns exec "$prefix-$name" "$egoist" node start -c "$name.yaml" >"$name.log" 2>&1 &
  echo $! >"$name.pid"
}

# shellcheck disable=SC2317 # called through await and check
travels() { # ROUTE: whether WireGuard's flow is direct, takes the relay of that name, or is in a stream
  on laptop curl -sf -m 10 http://127.0.0.1:61224/v1/streams | python3 -c '
import json, sys
flow = next(flow for flow in json.load(sys.stdin)["flows"] if flow["service"] == 51820)
sys.exit(sys.argv[1] != ("stream" if flow["inStream"] else flow.get("relay", {"name": "direct"})["name"]))' "$1"
}

add_wireguard() { # MACHINE ADDRESS PEER [SETTING OF THE PEER]...
  machine=$1 address=$2 peer=$3 device=wg$$-$1
  shift 3
  on "$machine" ip link add "$device" type wireguard 2>/dev/null || on "$machine" wireguard-go "$device" >/dev/null 2>&1 || exit 2
  [ "$machine" = laptop ] || on "$machine" wg set "$device" listen-port 51820
  on "$machine" wg set "$device" private-key "$machine.key" peer "$(wg pubkey <"$peer.key")" allowed-ips 10.77.0.0/24 "$@"
  on "$machine" ip address add "$address/24" dev "$device"
  on "$machine" ip link set "$device" mtu 1280 up
}

ping_millis() { # the shortest of ten pings through WireGuard
  on laptop ping -q -c 10 -i 0.2 10.77.0.2 | sed -n 's|.* = \([0-9]*\).*|\1|p'
}

# Pings through WireGuard ten times a second, and runs the command meanwhile.
check_outage() { # TEXT COMMAND...
  what=$1
  shift
  on laptop ping -D -i 0.1 -w 15 10.77.0.2 >pings &
  pinger=$!
  sleep 2
  "$@"
  wait "$pinger"
  echo "[$(date +%s.%N)] 0 bytes" >>pings
  gap=$(awk -F '[][]' '/ bytes/ && $2 { if (last && $2 - last > gap) gap = $2 - last; last = $2 } END { printf "%d", 1000 * gap }' pings)
  check "$what: no answer for $gap ms, at most 5 s" [ "$gap" -le 5000 ]
}

# Prints the numbers of sent and of lost datagrams, as the receiver counts them by their sequence numbers.
iperf() { # DATAGRAMS_A_SECOND BYTES SECONDS [OPTION]...
  bits=$(($1 * $2 * 8)) bytes=$2 seconds=$3
  shift 3
  on laptop iperf3 -c 127.0.0.1 -p 5201 -u -b "$bits" -l "$bytes" -t "$seconds" -J "$@" >iperf.log
  python3 -c '
import json
received = json.load(open("iperf.log"))["end"]["sum_received"]
print(received["packets"], received["lost_packets"])'
}

cpu_micros() { # MACHINE
  awk -v tick="$(getconf CLK_TCK)" '{ printf "%d", ($14 + $15) * 1000000 / tick }' "/proc/$(cat "$1.pid")/stat"
}

measure() { # TEXT [OPTION OF IPERF3]...
  what=$1
  shift
  iperf 20000 1350 10 -w 2M "$@" >/dev/null # lets the JVM compile
  entry=$(cpu_micros laptop) exit=$(cpu_micros nas)
  iperf 20000 1350 20 -w 2M "$@" >counts
  read -r sent lost <counts || exit 1
  entry=$((($(cpu_micros laptop) - entry) / (sent - lost))) exit=$((($(cpu_micros nas) - exit) / (sent - lost)))
  check "$what: $((sent / 20)) datagrams of 1,350 bytes a second" [ "$sent" -ge 399000 ]
  check "$what: $lost of $sent lost, under 0.1 %" [ $((lost * 1000)) -lt "$sent" ]
  check "$what: $entry us of CPU time a datagram at the entry, at most 30" [ "$entry" -le 30 ]
  check "$what: $exit us of CPU time a datagram at the exit, at most 30" [ "$exit" -le 30 ]
}

(umask 077 && head -c 32 /dev/urandom | base64 >key && wg genkey >laptop.key && wg genkey >nas.key) || exit 2
add_namespace hub
add_bridge hub "$net.254"
on hub sh -c 'echo 0 >/proc/sys/net/ipv4/ip_forward'
case $case in
  kept-ports) add_router cafe 11; add_router home 12; add_behind laptop 10 cafe; add_behind nas 10 home; route=direct ;;
  random-ports) add_router cafe 11 fully-random; add_router home 12 fully-random; add_behind laptop 10 cafe; add_behind nas 20 home; route=far ;;
  one-nat) add_router home 12; add_behind laptop 10 home; add_behind nas 20 home; route=direct ;;
  tcp-only) add_firewalled laptop 11; add_firewalled nas 12; route=stream ;;
  figures) add_public laptop 11; add_public nas 12; route=direct; export JAVA_TOOL_OPTIONS="$packaged_heap" ;;
  *) echo "usage: udp.sh kept-ports|random-ports|one-nat|tcp-only|figures"; exit 2 ;;
esac
add_distant far 1 25

on nas dnsmasq --conf-file=/dev/null --no-resolv --no-hosts --pid-file= --listen-address=127.0.0.1 --bind-interfaces \
  --host-record=printer.home.test,10.0.0.7 || exit 2
on nas iperf3 -s -D -B 127.0.0.1 || exit 2
add_wireguard nas 10.77.0.2 laptop
add_wireguard laptop 10.77.0.1 nas endpoint 127.0.0.1:51820
start far "relay: all"
await on far curl -sf http://127.0.0.1:61224/healthz
start nas "expose: 53/udp to all, 5201 to laptop, 5201/udp to laptop, 51820/udp to laptop"
start laptop "forward: 5353/udp -> nas:53, 5201 -> nas:5201, 5201/udp -> nas:5201, 51820/udp -> nas:51820" "relay: nobody"
for name in laptop nas; do
  [ "$case" = figures ] || await grep -q 'cannot connect to this node' "$name.log"
  await on "$name" curl -sf http://127.0.0.1:61224/readyz
done

await on laptop dig -p 5353 @127.0.0.1 +notcp printer.home.test
check "dig gets its answer" [ "$(on laptop dig -p 5353 @127.0.0.1 +notcp +short printer.home.test)" = 10.0.0.7 ]
await on laptop ping -c 1 -W 2 10.77.0.2
await travels "$route"
before=$(ping_millis)
check "ping through WireGuard takes $before ms, route: $route" [ -n "$before" ]

if [ "$case" = figures ]; then
  measure "to the service"
  measure "from the service" -R
  check_outage "the direct route is cut" on nas nft "add table ip cut; add chain ip cut arriving { type filter hook input priority 0; };
    add rule ip cut arriving ip saddr $net.11 drop"
  finish
fi

iperf 250 1200 4 >counts
read -r sent lost <counts || exit 1
check "iperf3 -u: $lost of $sent datagrams lost" [ $((sent - lost)) -ge 950 ]

if [ "$route" != direct ]; then
  add_public near 2
  start near "relay: all"
  deadline=$(($(date +%s) + 180))
  until after=$(ping_millis) && [ "${after:-$before}" -lt $((before / 2)) ] || [ "$(date +%s)" -gt "$deadline" ]; do :; done
  check "a shorter relay appeared: ping takes $after ms instead of $before" [ "$after" -lt $((before / 2)) ]
  on laptop "$egoist" node streams
  check_outage "the shorter relay vanished" on near ip link set eth0 down
fi
check "nas saw one flow of WireGuard throughout" [ "$(on nas "$egoist" node streams | grep -c ':51820/udp')$(grep -c 'service="51820"' nas.log)" = 10 ]
finish
