#!/bin/sh
# Runs the commands of docs/first-overlay.md as printed, as an ordinary user, with real ssh and systemd. Laptop and desktop are behind two NATs,
# and tokens are pasted into a terminal. Beyond the guide, the desktop logs in to the laptop through the server, and the laptop is invited again.
# Usage, as root: first-overlay.sh target/egoist-0.20.0.tar.gz. Needs nft, python3, OpenSSH and what machines.sh needs. Exit code 2: it could not be tried.
set -eu
archive=$(realpath "$1")
here=$(realpath "$(dirname "$0")")
guide=$here/../../../docs/first-overlay.md
for tool in nft python3 ssh /usr/sbin/sshd; do command -v "$tool" >/dev/null || { echo "$tool is missing"; exit 2; }; done
if [ -z "${OWN_MOUNTS:-}" ]; then OWN_MOUNTS=private exec unshare --mount sh "$0" "$archive"; fi
# shellcheck source=SCRIPTDIR/machines.sh
. "$here/machines.sh"

# public NAME ADDRESS: plugs a new namespace into the Internet, which is a bridge.
public() {
  network "$1"
  in_network net ip link add "to-$1" type veth peer name eth0 netns "$prefix-$1"
  in_network net ip link set "to-$1" master internet up
  in_network "$1" sh -ec "ip addr add $2/24 dev eth0; ip link set eth0 up; ip route add default via 192.0.2.254"
}
# hidden NAME ADDRESS NETWORK: a new namespace behind a NAT with random ports at that public address.
hidden() {
  public "nat-$1" "$2"
  network "$1"
  in_network "nat-$1" ip link add lan type veth peer name eth0 netns "$prefix-$1"
  in_network "nat-$1" sh -ec "ip addr add $3.1/24 dev lan; ip link set lan up; echo 1 >/proc/sys/net/ipv4/ip_forward"
  in_network "nat-$1" nft 'add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }; add rule ip nat out oifname eth0 masquerade random'
  in_network "$1" sh -ec "ip addr add $3.2/24 dev eth0; ip link set eth0 up; ip route add default via $3.1"
}
network net
in_network net sh -ec 'echo 0 >/proc/sys/net/ipv4/ip_forward; ip link add internet type bridge; ip addr add 192.0.2.254/24 dev internet; ip link set internet up'
public server 192.0.2.10
hidden laptop 192.0.2.20 192.168.1
hidden desktop 192.0.2.30 192.168.2

cat >"$work/paste.py" <<'PYTHON'
"""Runs a command on a terminal, pastes a wrapped token when asked, and fails if the terminal shows it or stays without echo."""
import os, pty, sys, termios, textwrap
lines = textwrap.wrap(sys.stdin.read(), 60)
pid, terminal = pty.fork()
if pid == 0:
    os.execvp("sh", ["sh", sys.argv[1]])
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

# The SSH servers listen on loopback, so only the overlay leads to them. The ssh on the PATH uses only this test's key.
ssh-keygen -q -t ed25519 -N '' -f "$work/key"
for name in server laptop desktop; do
  disk "$name"
  home=$work/$name/root/home/ann
  mkdir "$home/bin"
  cp "$archive" "$work/key" "$work/key.pub" "$work/paste.py" "$home"
  cp "$work/key" "$work/$name/root/etc/host-key"
  cat >"$home/bin/ssh" <<'TEXT'
#!/bin/sh
exec /usr/bin/ssh -F none -nT -i ~/key -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=error "$@"
TEXT
  chmod +x "$home/bin/ssh"
  chroot "$work/$name/root" chown -R ann: /home/ann
  cat >"$work/$name/root/etc/systemd/system/test-sshd.service" <<TEXT
[Service]
RuntimeDirectory=sshd
ExecStart=/usr/sbin/sshd -D -f /dev/null -h /etc/host-key -o ListenAddress=127.0.0.1 -o AuthorizedKeysFile=key.pub -o "ForceCommand=echo logged in to $name"
TEXT
  ln -s ../test-sshd.service "$work/$name/root/etc/systemd/system/multi-user.target.wants"
  boot "$name"
done

# step N MACHINE: runs the guide's command with that number, which must be meant for that machine.
step() {
  sed -En "s/^([a-z]+)\\$ /\\1 /p" "$guide" | sed -n "$1p" | sed -En "s/USER/ann/; s/^($2|both) //p" | grep . >"$work/$2/root/home/ann/step"
  echo "$2\$ $(cat "$work/$2/root/home/ann/step")" >&2
  if grep -q 'node join' "$work/$2/root/home/ann/step"; then
    run "$2" ann 'python3 paste.py step' <"$work/token"
  else
    run "$2" ann 'sh step'
  fi
}
logs_in() { step "$1" "$2" | grep "logged in to $3"; }
[ "$(grep -Ec '^[a-z]+\$ ' "$guide")" = 13 ]

step 1 server
step 1 laptop
step 2 server >"$work/token"
step 3 laptop
step 4 server
step 5 laptop | grep hello
logs_in 6 laptop server
step 7 server
step 7 laptop
power_off laptop
boot server
boot laptop
eventually logs_in 8 laptop server
echo 'the laptop logs in after the reboot'
step 9 server >"$work/token"
step 10 desktop
step 11 desktop
logs_in 12 desktop server

run laptop ann "echo 'expose: 22 to desktop' >>node.yaml; egoist-*/egoist node reload"
run desktop ann "sed -i 's/^forward: .*/&, 2223 -> laptop:22/' node.yaml; egoist-*/egoist node reload"
eventually run desktop ann 'ssh -p 2223 localhost | grep "logged in to laptop"'

step 13 server
if logs_in 8 laptop server; then echo 'the removed laptop logs in'; exit 1; fi
logs_in 12 desktop server

# A new token brings the laptop back with its rules, and its node stays a service.
run server ann 'egoist-*/egoist node invite --for laptop' >"$work/token"
run laptop ann 'egoist-*/egoist node join' <"$work/token"
run laptop ann "grep '/egoist-node-laptop.service\$' /proc/\$(cat egoist-data/lock)/cgroup"
logs_in 8 laptop server
eventually run desktop ann 'ssh -p 2223 localhost | grep "logged in to laptop"'
echo passed
