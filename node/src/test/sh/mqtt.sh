#!/bin/sh
# Runs the commands of docs/mqtt.md as printed, as an ordinary user on two machines. Then the server's node becomes a service and is rebooted.
# Usage, as root: mqtt.sh target/egoist-0.20.0.tar.gz. Needs python3-paho-mqtt, mosquitto-clients and what machines.sh needs.
set -eu
archive=$(realpath "$1")
here=$(realpath "$(dirname "$0")")
guide=$here/../../../docs/mqtt.md
if [ -z "${OWN_MOUNTS:-}" ]; then OWN_MOUNTS=private exec unshare --mount sh "$0" "$archive"; fi
# shellcheck source=SCRIPTDIR/machines.sh
. "$here/machines.sh"

network server
network garden
in_network server ip link add eth0 type veth peer name eth0 netns "$prefix-garden"
host=10
for machine in server garden; do
  in_network "$machine" sh -ec "ip addr add 192.168.1.$host/24 dev eth0; ip link set eth0 up"
  host=$((host + 1))
  disk "$machine"
  boot "$machine"
  run "$machine" ann 'mkdir bin; tar xz --strip-components=1 -C bin' <"$archive"
done

# step MACHINE N: runs the guide's Nth command for that machine.
step() { run "$1" ann "export PYTHONUNBUFFERED=1; $(sed -n "s/^$1\\$ //p" "$guide" | sed -n "$2p")"; }
receives() { eventually grep -x "sensors/garden/temperature $1" "$work/received"; }
[ "$(grep -Ec '^[a-z]+\$ ' "$guide")" = 5 ]

step server 1 >"$work/token"
step garden 1 <"$work/token"
step garden 2
awk '/^```/ { inside = /python/; next } inside' "$guide" | run server ann 'cat >receive.py'
step server 2 >"$work/received" &
receives 21.5
step garden 3
receives 21.7

# The program reconnects by itself when the service replaces the node.
run server ann 'egoist node service install'
run garden ann 'echo 21.9 | egoist node publish --retain --lines sensors/garden/temperature'
receives 21.9

boot server
eventually run server ann 'egoist node status | grep 127.0.0.1:1883'
step server 2 >"$work/rebooted" &
eventually grep -x 'sensors/garden/temperature 21.9' "$work/rebooted"
run server ann "egoist node doctor | grep '127.0.0.1:1883, 1 client'"
echo passed
