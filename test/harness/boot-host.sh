#!/bin/sh
# PID 1 of the new namespaces of a host of systemd-hosts.ts. It mounts the host's root from the folder $1, and becomes systemd.
set -eu
PATH=/usr/sbin:/usr/bin
cd "$1"
mount --bind root root
mount -t overlay -o lowerdir=/usr,upperdir=usr-changes,workdir=usr-work overlay root/usr
cd root
mount --bind local usr/local
mount -t proc proc proc
# The kernel's settings are those of the machine that runs the test.
mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs run
mount -t tmpfs -o mode=755 tmpfs dev
cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom dev
pivot_root . mnt
umount --lazy /mnt
exec env -i container=keeper-test setpriv --bounding-set=-sys_module,-sys_time,-sys_rawio /usr/lib/systemd/systemd
