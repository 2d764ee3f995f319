#!/bin/sh
# Keeps one ssh session and one PostgreSQL session open while their relay is killed every 20 s and the client's address changes once.
# Then sends 1 GB through ssh while its relay drains. Exits with 0 if no byte was lost or repeated, and with 2 if it cannot start.
#
#   sudo EGOIST=./egoist node/src/test/sh/survival.sh [SECONDS]
#
# Needs root, iproute2, curl, openssl, sshd, ssh and PostgreSQL. Everything runs in network namespaces of its own.
set -u
egoist=$(realpath "${EGOIST:-./egoist}")
seconds=${1:-600}
postgres=$(find /usr/lib/postgresql -name bin | sort | tail -n 1)
net=198.18.7
prefix=survival-$$
work=$(mktemp -d) && chmod 755 "$work" && cd "$work" || exit 2

# shellcheck disable=SC2317 # called by the trap
clean_up() {
  for machine in hub db1 n1 r1 r2; do
    ip netns pids "$prefix-$machine" | xargs -r kill -9
    ip netns del "$prefix-$machine"
  done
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
  deadline=$(($(date +%s) + 240))
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$deadline" ] || { tail -n 8 ./*.log; echo "timed out: $*"; exit 2; }
    sleep 1
  done
}

add_machine() { # NAME NUMBER [CONFIGURATION LINE]...
  name=$1 number=$2
  shift 2
  ip netns add "$prefix-$name"
  on "$name" ip link set lo up
  if [ "$name" = hub ]; then
    on hub ip link add eth0 type bridge
  else
    on hub ip link add "$name" type veth peer name eth0 netns "$prefix-$name"
    on hub ip link set "$name" master eth0 up
    set -- "$@" "overlay: {bootstrap: '$net.9:61223'}"
  fi
  on "$name" ip address add "$net.$number/24" dev eth0
  on "$name" ip link set eth0 up
  printf '%s\n' "name: $name" "data-dir: $name.data" "security: {overlay-key-file: key}" "$@" >"$name.yaml"
}

start() { # NAME [SUBCOMMAND]
  ip netns exec "$prefix-$1" "$egoist" node "${2:-start}" -c "$1.yaml" >>"$1.log" 2>&1 &
  echo $! >"$1.pid"
}

# Prints the relay of the client's oldest stream.
relay_in_use() {
  on n1 curl -s -m 10 http://127.0.0.1:61224/v1/streams | tr -d ' \n' | sed 's/"failures".*//; s/"ways".*//' | grep -o '"r[12]"' | head -n 1 | tr -d '"'
}

remote() {
  on n1 ssh -F none -p 2222 -i id -o UserKnownHostsFile=known_hosts -o StrictHostKeyChecking=accept-new -o LogLevel=ERROR \
    -c aes128-gcm@openssh.com root@127.0.0.1 "$@"
}

sql() {
  on n1 psql -h 127.0.0.1 -U postgres -qAt -v ON_ERROR_STOP=1 "$@"
}

(umask 077 && head -c 32 /dev/urandom | base64 >key)
add_machine hub 9
add_machine db1 1 "expose: 22 to n1, 5432 to n1"
add_machine n1 2 "forward: 2222 -> db1:22, 5432 -> db1:5432" "relay: nobody"
add_machine r1 3 "relay: all" "limits: {relay-rate: 10000000}"
add_machine r2 4 "relay: all" "limits: {relay-rate: 10000000}"
on db1 ip route add blackhole "$net.2"
on db1 ip route add blackhole "$net.22"
start hub bootstrap
for name in db1 n1 r1 r2; do start "$name"; done

ssh-keygen -q -t ed25519 -N '' -f host_key
ssh-keygen -q -t ed25519 -N '' -f id
mkdir -p /run/sshd
on db1 /usr/sbin/sshd -f /dev/null -h "$work/host_key" -o ListenAddress=127.0.0.1 -o "AuthorizedKeysFile=$work/id.pub" -o StrictModes=no \
  -o PidFile=none -o UsePAM=yes
install -d -o postgres pg
runuser -u postgres -- "$postgres/initdb" -N -A trust pg >pg.log
on db1 runuser -u postgres -- "$postgres/pg_ctl" -D pg -o "-k $work/pg -c fsync=off" -w start >>pg.log
await remote true
await sql -c 'create table log (n int primary key, backend int default pg_backend_pid())'

touch running
{
  n=0
  while [ -e running ]; do
    seq $((n + 1)) $((n + 5000))
    n=$((n + 5000))
    sleep 0.2
  done
} | tee sent | remote cat >echoed &
ssh_job=$!
{
  n=0
  while [ -e running ]; do
    n=$((n + 1))
    echo "insert into log values ($n);"
    sleep 0.2
  done
  echo "$n" >inserted
} | sql &
sql_job=$!

began=$(date +%s)
kills=0
for round in $(seq $((seconds / 20))); do
  pause=$((began + 20 * round - $(date +%s)))
  [ "$pause" -le 0 ] || sleep "$pause"
  relay=$(relay_in_use)
  echo "$(($(date +%s) - began)) s: killing ${relay:-nothing}; $(wc -c <echoed) of $(wc -c <sent) bytes echoed"
  [ -z "$relay" ] || { kill -9 "$(cat "$relay.pid")" && kills=$((kills + 1)); wait "$(cat "$relay.pid")" 2>/dev/null; start "$relay"; }
  if [ "$round" -eq $((seconds / 40)) ]; then
    sleep 5
    on n1 ip address del "$net.2/24" dev eth0
    on n1 ip address add "$net.22/24" dev eth0
    echo "the client's address has changed"
  fi
done
rm running
wait "$ssh_job" && wait "$sql_job" && cmp sent echoed || exit 1
rows=$(sql -c 'select count(*), count(distinct backend) from log')
echo "$kills relay processes killed; ssh echoed $(wc -c <echoed) bytes; $(cat inserted) inserts, rows|sessions: $rows"
[ "$rows" = "$(cat inserted)|1" ] || exit 1

for relay in r1 r2; do await on "$relay" curl -sf http://127.0.0.1:61224/readyz; done
gigabyte='openssl enc -aes-128-ctr -K 00 -iv 00 </dev/zero 2>/dev/null | head -c 1000000000'
received=$(remote "$gigabyte" | {
  dd bs=1M count=300 iflag=fullblock status=none
  relay=$(relay_in_use)
  echo "draining $relay" >&2
  kill "$(cat "$relay.pid")"
  cat
} | cksum)
echo "checksum and length of the transfer: $received"
[ "$received" = "$(sh -c "$gigabyte" | cksum)" ]
