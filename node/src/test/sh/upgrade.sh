#!/bin/sh
# Takes a running node from an earlier Debian package to this one, back and forth again, and then removes and purges it. It runs under
# systemd, with dpkg's default options and without a terminal.
# Usage, as root: upgrade.sh NEW.deb OLD.deb [OTHER-OLD.deb]. The downgrade goes to the last one, which must be 0.6 or later.
# Needs what machines.sh needs.
set -eu
here=$(realpath "$(dirname "$0")")
if [ -z "${OWN_MOUNTS:-}" ]; then OWN_MOUNTS=private exec unshare --mount sh "$0" "$@"; fi
# shellcheck source=SCRIPTDIR/machines.sh
. "$here/machines.sh"

network box
disk box
cp "$1" "$work/box/root/new.deb"
cp "$2" "$work/box/root/old.deb"
cp "${3:-$2}" "$work/box/root/other.deb"
# A machine's own force-confold would hide a question, and its policy-rc.d the package's restart.
rm -f "$work"/box/root/etc/dpkg/dpkg.cfg.d/* "$work/box/root/usr/sbin/policy-rc.d"
boot box
as() { run box root "$1" </dev/null; }
step() { printf '\n== %s\n' "$1"; }
config='-c /etc/egoist/node.yaml'
# change PACKAGE: installs it, after which the same node must run in a new process, with the same file and that package's version.
change() {
  as "before=\$(systemctl show -P MainPID egoist-node); dpkg -i /$1.deb; cmp /saved.yaml /etc/egoist/node.yaml
    systemctl is-active egoist-node; [ \$before != \$(systemctl show -P MainPID egoist-node) ]
    egoist node members $config | grep \"\$(cat /id).* \$(dpkg-deb -f /$1.deb Version | cut -d+ -f1)\""
}
found() {
  as "egoist node invite $config --name server --for laptop --listen 127.0.0.1:7000 --expose '22 to all' >/dev/null
    cp /etc/egoist/node.yaml /saved.yaml; egoist node identity show $config | grep -Eom 1 '\b[0-9a-f]{32}\b' >/id"
}

step 'an upgrade'
# dpkg -i installs any version, but apt upgrades only to a later one.
dpkg --compare-versions "$(dpkg-deb -f "$1" Version)" gt "$(dpkg-deb -f "$2" Version)"
as 'dpkg -i /old.deb'
found
change new
as '! dpkg-divert --list | grep egoist'
# shellcheck disable=SC2016 # expanded on the machine
as 'grep -q /usr/lib/egoist/runtime/lib/server/classes.jsa /proc/$(systemctl show -P MainPID egoist-node)/maps'

step 'a refused reload fails, and is a problem until the file is valid'
as "echo 'topics: [' >>/etc/egoist/node.yaml; if systemctl reload egoist-node; then exit 1; fi
  egoist node status $config | grep 'until the file is valid'; egoist node doctor $config 2>&1 | grep 'until the file is valid'
  cp /saved.yaml /etc/egoist/node.yaml; systemctl reload egoist-node; ! egoist node status $config | grep 'until the file is valid'"

step 'the store works under the unit, also if its temporary folder is noexec, and survives a crash'
as "echo 'topics: meter from server' >>/etc/egoist/node.yaml; cp /etc/egoist/node.yaml /saved.yaml; systemctl reload egoist-node
  egoist node publish $config --durable --retain meter first"
as "mkdir -p /run/systemd/system/egoist-node.service.d
  printf '[Service]\\nNoExecPaths=/tmp\\n' >/run/systemd/system/egoist-node.service.d/noexec.conf
  systemctl daemon-reload; systemctl kill -s KILL egoist-node; systemctl restart egoist-node"
retained() { as "egoist node subscribe $config --count 1 --for 30 meter | grep -x first"; }
retained
# shellcheck disable=SC2016 # expanded on the machine
as 'grep -q "/var/lib/.*egoist-.*sqlite" /proc/$(systemctl show -P MainPID egoist-node)/maps'

step 'a downgrade, and the upgrade again, which finds the store'
change other
change new
retained

step 'a node without an API is reloaded too'
as "printf 'api:\\n  listen: \"\"\\n' >>/etc/egoist/node.yaml; systemctl restart egoist-node; systemctl reload egoist-node
  echo 'topics: [' >>/etc/egoist/node.yaml; if systemctl reload egoist-node; then exit 1; fi"
eventually as 'journalctl -u egoist-node | grep "was reloaded and is unchanged"'

step 'a reload does not depend on the Java options of the node, nor a command on those of its user'
as "cp /saved.yaml /etc/egoist/node.yaml; echo JAVA_TOOL_OPTIONS=-XX:MaxHeapFreeRatio=50 >/etc/default/egoist-node
  systemctl restart egoist-node; systemctl reload egoist-node; rm /etc/default/egoist-node
  for option in -XX:MaxHeapFreeRatio=50 -XX:+UseG1GC; do JAVA_TOOL_OPTIONS=\$option egoist node members $config >/dev/null; done"

step 'a class archive that was cut short does not prevent the start'
as 'systemctl stop egoist-node; truncate -s 5000000 /usr/lib/egoist/runtime/lib/server/classes.jsa
  egoist node --version; systemctl start egoist-node'

step 'installing again after a removal starts the service, but an upgrade leaves a stopped one alone'
as 'dpkg -r egoist-node; dpkg -i /new.deb; systemctl is-active egoist-node
  systemctl stop egoist-node; dpkg -i /new.deb; if systemctl is-active egoist-node; then exit 1; fi; systemctl start egoist-node'

step 'a removal keeps the files, and a purge the keys'
as 'dpkg -r egoist-node; if systemctl is-active egoist-node; then exit 1; fi
  [ ! -e /usr/lib/egoist ]; [ -f /var/lib/egoist/api.token ]; cmp /saved.yaml /etc/egoist/node.yaml; dpkg -P egoist-node
  [ ! -e /var/lib/egoist ]; [ ! -e /etc/egoist/node.yaml ]; [ -f /etc/egoist/server.p12 ]; [ -f /etc/egoist/ca/ca.p12 ]
  ! dpkg-divert --list | grep egoist'

step 'a diversion by the administrator hinders neither an installation nor a purge'
as 'dpkg-divert --local --no-rename --add /etc/egoist/node.yaml; dpkg -i /new.deb; dpkg -P egoist-node
  dpkg-divert --list | grep "local diversion of /etc/egoist"; dpkg-divert --local --no-rename --remove /etc/egoist/node.yaml'

step 'a first installation, and a downgrade from it'
as 'rm -r /etc/egoist; dpkg -i /new.deb; cmp /usr/lib/egoist/node.yaml /etc/egoist/node.yaml'
found
# As the manual says, because versions up to 0.12 lack the policy of a new overlay.
as "sed -i 's/^policy: balanced-best-response/policy: {policy: best-response, links: both-ways}/' /etc/egoist/node.yaml /saved.yaml"
change other
echo 'all steps passed'
