#!/bin/sh
# Runs the four commands of docs/first-overlay.md as printed, with real ssh, between network namespaces. The laptop is behind NAT, and
# the token is pasted into a terminal. Then a third machine joins behind another NAT and logs in to the laptop through the server.
# Usage, as root: first-overlay.sh target/egoist-0.4.0.tar.gz. Needs ip, nft, python3 and OpenSSH. Exit code 2: it could not be tried.
set -eu
archive=$(realpath "$1")
guide=$(realpath "$(dirname "$0")/../../../docs/first-overlay.md")
for tool in ip nft python3 ssh /usr/sbin/sshd; do command -v "$tool" >/dev/null || { echo "$tool is missing"; exit 2; }; done
work=$(mktemp -d)
prefix=first-overlay-$$
spaces=
finish() {
  for name in $spaces; do
    ip netns pids "$prefix-$name" | xargs -r kill -9
    ip netns del "$prefix-$name"
  done
  rm -rf "$work"
}
trap finish EXIT
trap 'exit 2' INT TERM HUP

# on MACHINE COMMAND...: runs a command in the machine's namespace and folder.
on() { (cd "$work/$1" && name=$1 && shift && exec ip netns exec "$prefix-$name" "$@"); }
machine() {
  ip netns add "$prefix-$1"
  spaces="$spaces $1"
  mkdir "$work/$1"
  cp "$archive" "$work/$1"
  on "$1" ip link set lo up
}
# public MACHINE ADDRESS: plugs a new machine into the Internet, which is a bridge.
public() {
  machine "$1"
  on net ip link add "to-$1" type veth peer name eth0 netns "$prefix-$1"
  on net ip link set "to-$1" master internet up
  on "$1" sh -ec "ip addr add $2/24 dev eth0; ip link set eth0 up; ip route add default via 192.0.2.254"
}
# hidden MACHINE ADDRESS NETWORK: a new machine behind a NAT with random ports at that public address.
hidden() {
  public "nat-$1" "$2"
  machine "$1"
  on "nat-$1" ip link add lan type veth peer name eth0 netns "$prefix-$1"
  on "nat-$1" sh -ec "ip addr add $3.1/24 dev lan; ip link set lan up; echo 1 >/proc/sys/net/ipv4/ip_forward"
  on "nat-$1" nft 'add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }; add rule ip nat out oifname eth0 masquerade random'
  on "$1" sh -ec "ip addr add $3.2/24 dev eth0; ip link set eth0 up; ip route add default via $3.1"
}
machine net
on net sh -ec 'echo 0 >/proc/sys/net/ipv4/ip_forward; ip link add internet type bridge; ip addr add 192.0.2.254/24 dev internet; ip link set internet up'
public server 192.0.2.10
hidden laptop 192.0.2.20 192.168.1
hidden nas 192.0.2.30 192.168.2

# The SSH servers listen on loopback, so only the overlay leads to them. The ssh on the PATH uses only this test's key.
ssh-keygen -q -t ed25519 -N '' -f "$work/key"
mkdir -p /run/sshd "$work/bin"
for name in server laptop; do
  on "$name" /usr/sbin/sshd -f /dev/null -h "$work/key" -o ListenAddress=127.0.0.1 -o PidFile=none -o StrictModes=no \
    -o "AuthorizedKeysFile=$work/key.pub" -o "ForceCommand=echo logged in to $name"
done
cat >"$work/bin/ssh" <<TEXT
#!/bin/sh
exec $(command -v ssh) -F none -nT -i $work/key -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=error "\$@"
TEXT
chmod +x "$work/bin/ssh"
PATH=$work/bin:$PATH

cat >"$work/paste.py" <<'PYTHON'
"""Runs a command on a terminal, pastes a wrapped token when asked, and fails if the terminal shows it or stays without echo."""
import os, pty, sys, termios, textwrap
lines = textwrap.wrap(open(sys.argv[1]).read(), 60)
pid, terminal = pty.fork()
if pid == 0:
    os.execvp("sh", ["sh", "-c", sys.argv[2]])
shown, pasted = "", False
while True:
    try:
        shown += os.read(terminal, 4096).decode()
    except OSError:
        break
    if "Paste the token" in shown and not pasted:
        os.write(terminal, "".join(line + "\n" for line in lines).encode())
        pasted = True
print(shown)
assert not any(line in shown for line in lines), "the token was echoed"
assert termios.tcgetattr(terminal)[3] & termios.ECHO, "the echo is still off"
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
PYTHON

step() { sed -n 's/^[a-z]*\$ //p' "$guide" | sed -n "$1p" | sed "s/USER/$(id -un)/" | tee /dev/stderr; }
began=$(date +%s)
for name in server laptop nas; do on "$name" sh -c "$(step 1)"; done
on server sh -c "$(step 2)" >"$work/token"
on laptop python3 "$work/paste.py" "$work/token" "$(step 3)"
on laptop sh -c "$(step 4)" | grep 'logged in to server'
echo "the guide took $(($(date +%s) - began)) s"

echo 'expose: 22 to nas' >>"$work/laptop/node.yaml"
on laptop egoist-0.4.0/egoist node reload
on nas egoist-0.4.0/egoist node join --name nas --forward '2222 -> laptop:22' <"$work/token"
on nas sh -c "$(step 4)" | grep 'logged in to laptop' || { tail -n 20 "$work"/*/node.log; exit 1; }
echo passed
