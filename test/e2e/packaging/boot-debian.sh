#!/usr/bin/env bash
# boot-debian.sh ROOT FOLDER: becomes the systemd of the Debian in ROOT, whose changes go to FOLDER. It has to be the first process of
# new mount, process, network, IPC, UTS and cgroup namespaces. The mounts follow https://systemd.io/CONTAINER_INTERFACE.
set -euo pipefail
[ $$ = 1 ]
umask 022
cd "$2"
mkdir -p changed work root
mount -t overlay none -o "lowerdir=$1,upperdir=changed,workdir=work" root
cd root

mount -t proc none proc
mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro none sys
mount -t cgroup2 none sys/fs/cgroup
mount -t tmpfs -o mode=755 none run
mount -t tmpfs -o mode=755 none dev
cp --archive "$1"/dev/{null,zero,full,random,urandom,tty,ptmx} dev/

echo 'nameserver 127.0.0.1' > etc/resolv.conf
for unit in timers.target getty.target; do ln --symbolic --force /dev/null "etc/systemd/system/$unit"; done

pivot_root . mnt
umount --lazy /mnt
exec env -i container=wardkeep-test setpriv --bounding-set -sys_module,-sys_time,-sys_rawio,-sys_boot,-syslog,-audit_control,-audit_read \
  /lib/systemd/systemd
