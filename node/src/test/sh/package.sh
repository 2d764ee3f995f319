#!/bin/sh
# Tries 'invite' and 'join' with the Debian package under systemd, and the commands of docs/run-at-boot.md. It also runs 'join' as the container
# does: as the first process, with the container's user and folders.
# Usage, as root: package.sh node/target/egoist-node_VERSION_ARCH.deb. Needs what machines.sh needs. Exit code 2: it could not be tried.
set -eu
package=$(realpath "$1")
here=$(realpath "$(dirname "$0")")
if [ -z "${OWN_MOUNTS:-}" ]; then OWN_MOUNTS=private exec unshare --mount sh "$0" "$package"; fi
# shellcheck source=SCRIPTDIR/machines.sh
. "$here/machines.sh"

network box
disk box
cp "$package" "$work/box/root/package.deb"
boot box
as() { run box "$@"; }
step() { printf '\n== %s\n' "$1"; }
ports() { echo "--listen 127.0.0.1:$1 --api.listen 127.0.0.1:$(($1 + 1))"; }
config='-c /etc/egoist/node.yaml'
# serves NAME: the service runs as its own user, under that name, and has joined.
serves() {
  as root "egoist node status --wait 120 $config >/dev/null; egoist node members $config | grep -E '^$1 +self'"
  as root "[ \$(stat -c %U /proc/\$(systemctl show -P MainPID egoist-node)) = egoist ]; [ ! -e /etc/egoist/egoist-data ]"
}

as root 'dpkg -i /package.deb'
as ann "mkdir founder moved; cd founder; egoist node invite --name server --for web $(ports 7000) >../token"

step "join fills in the package's example and starts its service"
as root "egoist node join $config --expose '80 to all' <token; ls -l /etc/egoist; systemctl is-enabled egoist-node"
serves web

step 'a new token restarts the running service and keeps its rules'
as ann 'cd founder; egoist node invite --for www >../token'
as root "egoist node join $config <token; grep '^expose: 80 to all' /etc/egoist/node.yaml"
serves www

step "a node of a folder becomes the service, although the service's data directory is a link by now"
as ann "cd founder; egoist node invite --for moved >../token; cd ../moved; egoist node join $(ports 7010) <../token; egoist node leave --restart"
eventually as ann 'cd moved; ! egoist node status --alive'
sed -n '/^systemctl stop/,/^```/p' "$here/../../../docs/run-at-boot.md" | sed '$d' >"$work/box/root/move"
as root '[ -L /var/lib/egoist ]; cd moved; sh -ex /move'
serves moved

step "join in the container's layout"
as root 'systemctl disable --now egoist-node; rm -r /lib/systemd/system/egoist-node.service /etc/egoist /var/lib/egoist'
as root "$(sed -n 's/^RUN .*&& \(install -d .*\)/\1/p' "$here/../../../packaging/Containerfile")"
as ann 'cd founder; egoist node invite --for boxed >../token'
container='cd /etc/egoist; unshare --pid --fork --mount-proc --kill-child setpriv --reuid=61223 --regid=61223 --clear-groups egoist node'
as root "($container join) <token"
as root "$container start --config /etc/egoist/node.yaml --data-dir /var/lib/egoist >/log 2>&1 &"
eventually as root "egoist node status --wait 5 $config"
as root '[ ! -e /etc/egoist/egoist-data ]'
eventually as ann 'cd founder; egoist node members | grep -E "^boxed +alive"'
echo 'all steps passed'
