#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Gives a node its watchdog and the disks of disk.sh, now and at each boot. Run it as root on both nodes, with sbd,
# fence-agents and open-iscsi installed.
set -eu

: "${portals:?the addresses of the three machines with a disk}"
watchdog=${watchdog:-i6300esb}

# Debian enables sbd when it is installed, and corosync would not start while that has no disks.
grep -qs '^SBD_DEVICE=.' /etc/default/sbd /etc/sysconfig/sbd || systemctl disable sbd
modprobe "$watchdog"
# systemd's modules-load.d skips watchdog drivers on systems that blacklist them, as Ubuntu does.
mkdir -p /etc/systemd/system/sbd.service.d
printf '[Service]\nExecStartPre=/sbin/modprobe %s\n' "$watchdog" >/etc/systemd/system/sbd.service.d/watchdog.conf

for portal in $portals; do
    target="--mode=node --portal=$portal --targetname=iqn.2026-01.invalid.duet:sbd-$portal"
    # shellcheck disable=SC2086  # $target is several options
    if ! iscsiadm $target >/dev/null 2>&1; then
        # By default a dead machine blocks its disk's readers, and a node's boot, for two minutes.
        iscsiadm $target --op=new
        iscsiadm $target --op=update --name=node.startup --value=automatic \
            --name=node.session.timeo.replacement_timeout --value=5 \
            --name=node.session.initial_login_retry_max --value=2 \
            --name='node.conn[0].timeo.login_timeout' --value=5
    fi
done
systemctl daemon-reload
systemctl enable --now iscsid open-iscsi
iscsiadm --mode=node --loginall=automatic || [ $? = 15 ]  # 15: it was logged in already
udevadm settle
