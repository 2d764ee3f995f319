#!/bin/sh
# Puts two members, laptop and nas, behind real NATs or firewalls, and logs in from one to the other with ssh.
# Exits with 0 if all checks pass, with 1 if one fails, and with 2 if it cannot start.
#
#   sudo EGOIST=./egoist node/src/test/sh/hidden.sh CASE
#
#   kept-ports     each is behind a NAT that keeps ports; nas's NAT forgets its connections, then changes its address
#   random-ports   each is behind a NAT with random ports; a via and the relay are killed
#   one-nat        both are behind the same NAT, and no member relays
#   tcp-only       each has a firewall that allows only outbound TCP
#   released       as kept-ports, together with an open and a hidden node of the jar $RELEASED_JAR (version 0.2)
#
# Needs root, iproute2, nftables, curl, sshd and ssh. Everything runs in network namespaces of its own. KEEP=FOLDER keeps the logs.
# PATIENCE=3 triples the time limits, for a busy machine.
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
case=${1:-}
# shellcheck source=node/src/test/sh/network.sh
. "$(dirname "$0")/network.sh"

millis() { date "$@" +%s%3N; }

within() { # SECONDS TEXT MILLIS_AT_THE_START [MILLIS_AT_THE_END]
  took=$((${4:-$(millis)} - $3))
  limit=$(($1 * ${PATIENCE:-1}))
  check "$2 after $took ms, at most $limit s" [ "$took" -le $((limit * 1000)) ]
}

# The nodes.

start() { # NAME [CONFIGURATION LINE]...
  name=$1
  shift
  [ "$name" = vps1 ] || set -- "$@" "overlay: {bootstrap: '$net.1:61223'}"
  printf '%s\n' "name: $name" "data-dir: $name.data" "security: {overlay-key-file: key}" "$@" >"$name.yaml"
  case $name in
    old*) set -- java -XX:TieredStopAtLevel=1 -jar "$RELEASED_JAR" ;;
    *) set -- "$egoist" node ;;
  esac
  ip netns exec "$prefix-$name" "$@" start -c "$name.yaml" >"$name.log" 2>&1 &
  echo $! >"$name.pid"
}

api() { # MACHINE ROUTE
  on "$1" curl -sf -m 10 "http://127.0.0.1:61224/$2" | tr -d '\n' | sed 's/ *: */:/g; s/\([][{},]\) */\1/g; s/ *\([]}]\)/\1/g'
}

# shellcheck disable=SC2317 # called through await and check
reports() { # MACHINE ROUTE PATTERN
  api "$1" "$2" | grep -q "$3"
}

# shellcheck disable=SC2317 # called through await and check
reaches() { # MACHINE MEMBER HOW
  api "$1" v1/members | sed 's/"vias":\[[^]]*\]//g' | grep -q "\"name\":\"$2\"[^}]*\"state\":\"alive\"[^}]*\"hidden\":true[^}]*\"reach\":\"$3\""
}

vias() { # MACHINE
  api "$1" v1/status | grep -o '"vias":\[[^]]*\]' | grep -o 'vps[0-9]' | xargs
}

# shellcheck disable=SC2317 # called through await
has_two_vias_without() { # MACHINE MEMBER
  vias "$1" | grep -v "$2" | grep -q ' '
}

logged_at() { # MACHINE PATTERN
  millis -d "$(grep -m 1 "$2" "$1.log" | cut -d ' ' -f 1)"
}

remote() { # MACHINE COMMAND...
  from=$1
  shift
  on "$from" ssh -F none -p 2222 -i id -o UserKnownHostsFile=known_hosts -o StrictHostKeyChecking=accept-new -o LogLevel=ERROR \
    -o BatchMode=yes -o ConnectTimeout=30 root@127.0.0.1 "$@"
}

begin_session() {
  touch running
  { n=0; while [ -e running ]; do n=$((n + 1)); echo "$n"; sleep 0.2; done; } | tee sent | remote laptop cat >echoed &
  session=$!
  await test -s echoed
}

end_session() {
  rm running
  wait "$session"
  check "one ssh session lasted throughout, and echoed all $(wc -l <sent) lines" cmp sent echoed
}

(umask 077 && head -c 32 /dev/urandom | base64 >key)
add_namespace hub
add_bridge hub "$net.254"
on hub sh -c 'echo 0 >/proc/sys/net/ipv4/ip_forward'
open=vps1 relay=all expected='by relay'
case $case in
  kept-ports | released) add_router cafe 11; add_router home 12; add_behind laptop 10 cafe; add_behind nas 10 home ;;
  random-ports) add_router cafe 11 fully-random; add_router home 12 fully-random; add_behind laptop 10 cafe; add_behind nas 20 home; open='vps1 vps2 vps3' ;;
  one-nat) add_router home 12; add_behind laptop 10 home; add_behind nas 20 home; relay=nobody expected=direct ;;
  tcp-only) add_firewalled laptop 11; add_firewalled nas 12 ;;
  *) echo "usage: hidden.sh kept-ports|random-ports|one-nat|tcp-only|released"; exit 2 ;;
esac
[ "$case" != released ] || [ -f "${RELEASED_JAR:-}" ] || { echo "RELEASED_JAR must be the absolute path of the released egoist-node.jar"; exit 2; }

ssh-keygen -q -t ed25519 -N '' -f host_key
ssh-keygen -q -t ed25519 -N '' -f id
mkdir -p /run/sshd
on nas /usr/sbin/sshd -f /dev/null -h "$work/host_key" -o ListenAddress=127.0.0.1 -o "AuthorizedKeysFile=$work/id.pub" -o StrictModes=no \
  -o PidFile=none -o UsePAM=yes || exit 2
for name in $open; do
  add_public "$name" "${name#vps}"
  start "$name" "relay: $relay" "forward: 2222 -> nas:22"
done
for name in $open; do await reports "$name" v1/status '"name"'; done
start laptop "forward: 2222 -> nas:22"
start nas "expose: 22 to all"

for name in laptop nas; do
  await grep -q 'cannot connect to this node' "$name.log"
  within 10 "$name found itself hidden" "$(logged_at "$name" 'listening on')" "$(logged_at "$name" 'cannot connect to this node')"
done
await reaches vps1 nas 'calls back'
await reports laptop v1/members '"name":"nas"[^}]*"hidden":true'
check "ssh from vps1 to nas, which calls back" remote vps1 true
check "ssh from laptop to nas" remote laptop true
await reaches laptop nas "$expected"
for name in vps1 laptop nas; do await reports "$name" v1/status '"ready":true'; done
on laptop "$egoist" node members

case $case in
  kept-ports)
    begin_session
    for number in 12 13; do
      began=$(millis)
      renumber home 12 "$number"
      await remote vps1 true
      within 20 "nas's NAT forgot all connections and has the address $net.$number; ssh worked again" "$began"
    done
    end_session
    check "nas sees laptop alive" await reaches nas laptop 'by relay'
    check "laptop sees nas alive" await reaches laptop nas 'by relay'
    on nas "$egoist" node status
    ;;
  random-ports)
    await has_two_vias_without nas none
    check "vps1 measures nas by UDP" await reports vps1 v1/members '"name":"nas"[^}]*"probedBy":"udp"'
    begin_session
    via=$(vias nas | cut -d ' ' -f 1)
    began=$(millis)
    on "$via" ip link set eth0 down
    check "ssh from laptop to nas after the via $via vanished" remote laptop true
    await has_two_vias_without nas "$via"
    within 20 "the via was replaced" "$began"
    await reports laptop v1/streams "\"streams\":\[[^]]*\"name\":\"vps[^${via#vps}]\""
    in_use=$(api laptop v1/streams | sed 's/"failures".*//' | grep -o 'vps[0-9]' | grep -v "$via" | head -n 1)
    kill -9 "$(cat "$in_use.pid")"
    check "ssh from laptop to nas after the relay $in_use was killed" remote laptop true
    end_session
    ;;
  released)
    add_public old-open 4
    add_router office 14
    add_behind old-hidden 30 office
    start old-open "forward: 2222 -> nas:22" "expose: 2223=61224 to all" "relay: all"
    start old-hidden "expose: 22 to all"
    for name in old-open old-hidden; do await reports "$name" v1/status '"ready":true'; done
    check "ssh from the released node to nas, through the new relay" remote old-open true
    printf '%s\n' "forward: 2222 -> nas:22, 2223 -> old-open:2223, 2224 -> old-hidden:22" >forwards
    sed -i '/^forward/d' laptop.yaml && cat forwards >>laptop.yaml && kill -HUP "$(cat laptop.pid)"
    check "a stream from laptop to the released node" await on laptop curl -sf -m 10 http://127.0.0.1:2223/healthz
    check "ssh from laptop to nas, although one relay is too old to reach it" remote laptop true
    on laptop curl -s -m 140 http://127.0.0.1:2224/
    check "a stream to the hidden released node fails and names its version" await reports laptop v1/streams 'old-hidden.*version 0.2'
    for name in old-open old-hidden; do
      check "$name received nothing that it does not know" [ -z "$(api "$name" v1/status | grep -Eo 'unknown-message|malformed|"record"')" ]
    done
    ;;
esac
finish
