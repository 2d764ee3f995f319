#!/bin/sh
# Compares the streams of two versions in pairs: direct, through one relay and through four. Both run side by side in a chain of six
# namespaces, with the heap of the packaged service. Prints the medians and ranges of ROUNDS rounds (default 3 to 5).
#
#   sudo EGOIST=./egoist node/src/test/sh/versions.sh CASE OLD_LAUNCHER
#
#   near    Links have no delay. HAProxy, which does not encrypt, runs on the same machines.
#   far     Each link has a round trip of 20 ms and carries 200 Mbit/s. In a second pass, the client's link loses 1 % of the download.
#
# Needs root, iproute2, nftables, Python, a C compiler, HAProxy and an idle machine. Each case takes about five minutes.
set -u
new=$(realpath "${EGOIST:-./egoist}")
old=$(realpath -e "${2:-}") || exit 2
here=$(realpath "$(dirname "$0")")
# shellcheck source=node/src/test/sh/network.sh
. "$here/network.sh"
(umask 077 && head -c 32 /dev/urandom | base64 >key)

start() { # NAME LAUNCHER BASE_PORT
  for i in $(seq 6); do
    rule='expose: 5201 to n1'
    [ "$i" != 1 ] || rule="forward: $(($3 + 2)) -> n2:5201, $(($3 + 3)) -> n3:5201, $(($3 + 6)) -> n6:5201"
    mkdir "$1$i"
    printf '%s\n' "name: n$i" "listen: $net.$i:$3" "api.listen: 127.0.0.1:$(($3 + 1))" "security.overlay-key-file: $work/key" "$rule" \
      "overlay.bootstrap: $net.$((i > 1 ? i - 1 : 2)):$3" 'policy: balanced-best-response' 'k: 6' 'relay: all' \
      'limits.relay-rate: 100000000' >"$1$i/node.yaml"
    (cd "$1$i" && on "n$i" env JDK_JAVA_OPTIONS='-Xmx192m -XX:NewSize=4m -XX:MaxNewSize=16m' "$2" node start >"../$1$i.log" 2>&1 3>&-) &
  done
  for i in 2 3 6; do await compare 1 0.1 "$1=127.0.0.1:$(($3 + i))"; done
}

compare() { on n1 python3 "$here/stream_times.py" compare "$@"; }

start_both() {
  for i in 2 3 6; do on "n$i" python3 "$here/stream_times.py" serve 5201 3>&- & done
  start old "$old" 7000
  start new "$new" 7100
  pairs='old-direct=127.0.0.1:7002 new-direct=127.0.0.1:7102 old-1-relay=127.0.0.1:7003 new-1-relay=127.0.0.1:7103
    old-4-relays=127.0.0.1:7006 new-4-relays=127.0.0.1:7106'
}

# shellcheck disable=SC2086 # $pairs is a list
case $1 in
  near)
    add_chain 6
    for i in $(seq 6); do
      for last in 2 3 6; do
        next=$net.$((i + 1)):720$last
        [ "$i" != "$last" ] || next=127.0.0.1:5201
        printf 'listen to%s\n mode tcp\n timeout connect 5s\n timeout client 1m\n timeout server 1m\n bind :%s\n server next %s\n' \
          "$last" "720$last" "$next"
      done >"proxy$i"
      on "n$i" haproxy -D -f "proxy$i"
    done
    start_both
    compare 4 2 $pairs >/dev/null # lets Java compile
    compare "${ROUNDS:-5}" 2 $pairs haproxy-direct=127.0.0.1:7202 haproxy-1-relay=127.0.0.1:7203 haproxy-4-relays=127.0.0.1:7206 "plain=$net.2:5201"
    ;;
  far)
    emulate_plane "$here/../resources/native/links.c" 6
    plane_delays 6 | awk '{ print $1, $2, 10, 0, ($1 - $2) ^ 2 == 1 ? 200 : 0, 20 }' >&3
    start_both
    compare 1 3 $pairs >/dev/null
    compare "${ROUNDS:-3}" 4 $pairs
    echo 'with 1 % loss:'
    echo '2 1 10 1 200 20' >&3
    compare "${ROUNDS:-5}" 4 $pairs
    ;;
  *) echo "usage: $0 near|far OLD_LAUNCHER" >&2 && exit 2 ;;
esac
