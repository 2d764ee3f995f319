# shellcheck shell=sh
# Machines for tests that need systemd, to be sourced as root. A machine is a network namespace and, once booted, a container that runs this
# host's own systemd, logind and polkit on a copy-on-write view of the root file system. Its ordinary user is ann. A script that sources this
# file must run in a mount namespace of its own.
for tool in /lib/systemd/systemd /usr/lib/polkit-1/polkitd dbus-daemon unshare nsenter findmnt ip; do
  command -v "$tool" >/dev/null || { echo "$tool is missing"; exit 2; }
done
work=$(mktemp -d)
prefix=egoist-machine-$$
groups=$(findmnt -n -t cgroup2 -o TARGET | head -n 1)
spaces=
finish() {
  for name in $spaces; do
    power_off "$name"
    ip netns pids "$prefix-$name" | xargs -r kill -9
    ip netns del "$prefix-$name"
  done
  umount -l "$work"
  rmdir "$work"
}
trap finish EXIT
trap 'exit 2' INT TERM HUP
mount -t tmpfs tmpfs "$work"

cat >"$work/boot" <<'TEXT'
cd "$1"
mount --bind . . && cd "$1"
mount -t proc proc proc
mount -o bind,ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs tmpfs run
mount -t tmpfs -o mode=755 tmpfs dev
for name in null zero random urandom tty; do : >dev/$name && mount --bind /dev/$name dev/$name; done
mkdir dev/pts && mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts && ln -s pts/ptmx dev/ptmx
pivot_root . mnt
umount -l /mnt
exec env -i container=test /lib/systemd/systemd --unit=multi-user.target
TEXT

# network NAME: creates a network namespace.
network() {
  ip netns add "$prefix-$1"
  spaces="$spaces $1"
  in_network "$1" ip link set lo up
}
# in_network NAME COMMAND...: runs a command of the host in that namespace.
in_network() { (name=$1 && shift && exec nsenter --net="/run/netns/$prefix-$name" "$@"); }
# disk NAME: creates the machine's file system, which the host sees at $work/NAME/root.
disk() {
  root=$work/$1/root
  mkdir -p "$root" "$work/$1/changes" "$work/$1/overlay"
  mount -t overlay overlay -o "lowerdir=/,upperdir=$work/$1/changes,workdir=$work/$1/overlay" "$root"
  # Only what the tests need starts at boot, and nothing that would reach the hardware or the kernel's settings.
  rm -rf "$root"/etc/systemd/system/* "$root"/lib/systemd/system/*.target.wants "$root/etc/fstab" "$root/run/nologin"
  mkdir "$root/etc/systemd/system/multi-user.target.wants"
  for unit in dbus.socket dbus.service systemd-logind.service systemd-journald.service; do
    ln -s "/lib/systemd/system/$unit" "$root/etc/systemd/system/multi-user.target.wants"
  done
  for unit in systemd-remount-fs.service modprobe@.service; do ln -s /dev/null "$root/etc/systemd/system/$unit"; done
  echo 0123456789abcdef0123456789abcdef >"$root/etc/machine-id"
  chroot "$root" useradd --create-home --password '*' ann
}

init() { read -r container <"$work/$1/container" && tr -d ' ' <"/proc/$container/task/$container/children"; }
# run MACHINE USER COMMANDS: runs shell commands in ann's home folder without a login session, as after 'su'.
run() {
  nsenter -t "$(init "$1")" -m -p -n -i -u setpriv --reuid="$2" --regid="$2" --init-groups env -i \
    HOME="$(if [ "$2" = root ]; then echo /root; else echo /home/ann; fi)" LANG=C.UTF-8 PATH=/home/ann/bin:/usr/bin:/bin:/usr/sbin \
    JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 sh -ec "cd /home/ann; $3"
}
# eventually COMMAND...: repeats a command until it succeeds.
eventually() {
  for _ in $(seq 180); do
    if "$@" >/dev/null 2>&1; then return; fi
    sleep 1
  done
  "$@"
}
# power_off NAME: kills all processes of the machine.
power_off() {
  if [ -f "$work/$1/container" ]; then
    { kill -9 "$(init "$1")"; wait "$(cat "$work/$1/container")" || true; } 2>/dev/null
    rm "$work/$1/container"
  fi
  [ ! -d "$groups/$prefix-$1" ] || find "$groups/$prefix-$1" -depth -type d -exec rmdir {} +
}
has_systemd() { grep -qx systemd "/proc/$(init "$1")/comm"; }
# boot NAME: starts the machine, after cutting its power if it runs.
boot() {
  power_off "$1"
  mkdir "$groups/$prefix-$1"
  sh -c 'echo $$ >"$1/cgroup.procs" && exec nsenter --net="$2" unshare --mount --pid --ipc --uts --cgroup --kill-child sh -e "$3" "$4"' \
    sh "$groups/$prefix-$1" "/run/netns/$prefix-$1" "$work/boot" "$work/$1/root" </dev/null &
  echo $! >"$work/$1/container"
  eventually has_systemd "$1"
  eventually run "$1" root 'systemctl is-active systemd-logind'
}
