#!/bin/sh
# Functions that build a network of namespaces with NATs and firewalls, and check what happens in it. A script that includes this
# file continues in a temporary folder. The folder and the namespaces are removed when it ends; KEEP=FOLDER keeps the logs.
net=198.18.8
prefix=$(basename "$0" .sh)-$$
machines=
failed=0
work=$(mktemp -d) && cd "$work" || exit 2

# shellcheck disable=SC2317 # called by the trap
clean_up() {
  for machine in $machines; do
    ip netns pids "$prefix-$machine" | xargs -r kill -9
    ip netns del "$prefix-$machine"
  done
  [ -z "${KEEP:-}" ] || { mkdir -p "$KEEP" && cp ./*.log "$KEEP"; }
  cd / && rm -rf "$work"
}
trap clean_up EXIT
trap 'exit 2' INT TERM

on() { # MACHINE COMMAND...
  space=$prefix-$1
  shift
  ip netns exec "$space" "$@"
}

await() { # COMMAND...
  deadline=$(($(date +%s) + 180))
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$deadline" ] || { tail -n 8 ./*.log; echo "FAILED  timed out: $*"; exit 1; }
    sleep 0.5
  done
}

check() { # TEXT COMMAND...
  text=$1
  shift
  if "$@"; then echo "ok      $text"; else echo "FAILED  $text" && failed=1; fi
}

finish() { exit "$failed"; }

# The network.

add_namespace() { # NAME
  ip netns add "$prefix-$1" || exit 2
  machines="$machines $1"
  on "$1" ip link set lo up
}

add_bridge() { # MACHINE ADDRESS
  on "$1" ip link add lan type bridge
  on "$1" ip address add "$2/24" dev lan
  on "$1" ip link set lan up
}

add_machine() { # NAME ADDRESS SWITCH GATEWAY
  add_namespace "$1"
  on "$3" ip link add "to-$1" type veth peer name eth0 netns "$prefix-$1"
  on "$3" ip link set "to-$1" master lan up
  on "$1" ip address add "$2/24" dev eth0
  on "$1" ip link set eth0 up
  on "$1" ip route add default via "$4"
}

add_public() { # NAME NUMBER
  add_machine "$1" "$net.$2" hub "$net.254"
}

# Creates the machines n1, n2 and so on, each of which hears only its two neighbours.
add_chain() { # MACHINES
  add_namespace hub
  add_bridge hub "$net.254"
  for i in $(seq "$1"); do
    add_public "n$i" "$i"
    on "n$i" nft "add table ip chain_of; add chain ip chain_of arriving { type filter hook input priority 0; };
      add rule ip chain_of arriving iifname eth0 ip saddr != { $net.$((i - 1)), $net.$((i + 1)) } drop"
  done
}

# All LANs use the same private addresses, as home networks do. A forgotten connection is dropped in silence.
add_router() { # NAME NUMBER [fully-random]
  add_public "$1" "$2"
  add_nat "$1" eth0 "${3:-}"
}

add_nat() { # ROUTER OUTER_DEVICE [fully-random]
  add_bridge "$1" 192.168.1.1
  on "$1" nft -f - <<RULES || exit 2
table ip border {
  chain leaving { type nat hook postrouting priority 100; oifname "$2" masquerade ${3:-}; }
  chain passing { type filter hook forward priority 0; ct state invalid drop; iifname "$2" ct state != { established, related } drop; }
  chain arriving { type filter hook input priority 0; ct state != { established, related } drop; }
}
RULES
  on "$1" sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward; echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_loose'
}

add_behind() { # NAME NUMBER ROUTER
  add_machine "$1" "192.168.1.$2" "$3" 192.168.1.1
}

add_firewalled() { # NAME NUMBER
  add_public "$1" "$2"
  on "$1" nft -f - <<RULES || exit 2
table inet border {
  chain arriving { type filter hook input priority 0; policy drop; iifname != "eth0" accept; meta l4proto tcp ct state established accept; }
  chain leaving { type filter hook output priority 0; policy drop; oifname != "eth0" accept; meta l4proto tcp accept; }
}
RULES
}

# Linux forgets all translated connections when their outer address is removed.
renumber() { # ROUTER OLD_NUMBER NEW_NUMBER
  on "$1" ip address del "$net.$2/24" dev eth0
  on "$1" ip address add "$net.$3/24" dev eth0
  on "$1" ip route add default via "$net.254"
}

# Prints FROM TO DELAY_MS for each direction. The machines lie in a plane, and each pair has a detour of up to 60 %, as on the Internet.
plane_delays() { # MACHINES, up to 10
  awk -v n="$1" 'BEGIN {
    split("0 8 15 42 50 47 85 92 30 70", x); split("10 0 22 5 14 30 8 25 55 50", y)
    for (a = 1; a <= n; a++) for (b = 1; b <= n; b++) if (a != b)
      printf "%d %d %.1f\n", a, b, 2 + sqrt((x[a] - x[b]) ^ 2 + (y[a] - y[b]) ^ 2) * (1 + (a * b + a + b) % 7 / 10)
  }'
}

# Creates the machines n1, n2 and so on, with these delays between them.
emulate_plane() { # SOURCE_OF_EMULATOR MACHINES
  cc -O2 -o links "$1" || exit 2
  count=$2
  set --
  for i in $(seq "$count"); do
    add_namespace "n$i"
    set -- "$@" "$prefix-n$i"
  done
  # The emulator ends with its input, that is, with this script. A late emulator would add delay.
  mkfifo settings
  nice -n -15 ./links "$@" <settings >links.log 2>&1 &
  exec 3>settings
  plane_delays "$count" | sed 's/$/ 0 1000 100/' >&3
  await on "n$count" ip link show wire
  for i in $(seq "$count"); do
    on "n$i" ip address add "$net.$i/24" dev wire
    on "n$i" ip link set wire up
  done
}
