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
cat >/usr/local/sbin/wait-for-sbd-disks <<'END'
#!/bin/sh
IFS=';'
set -- $SBD_DEVICE
echo "waiting for at least half of these disks: $*"
until [ $(($(ls -L "$@" 2>/dev/null | wc -l) * 2)) -ge $# ]; do sleep 2; done
END
chmod 755 /usr/local/sbin/wait-for-sbd-disks
mkdir -p /etc/systemd/system/sbd.service.d
cat >/etc/systemd/system/sbd.service.d/production-pair.conf <<END
[Unit]
# A node that exports one of the disks keeps it until sbd has stopped.
After=tgt.service
[Service]
# systemd's modules-load.d skips watchdog drivers on systems that blacklist them, as Ubuntu does.
ExecStartPre=/sbin/modprobe $watchdog
# After a power failure a node can be up before its disks. sbd would give up, and nothing would start the cluster later.
ExecStartPre=/usr/local/sbin/wait-for-sbd-disks
TimeoutStartSec=infinity
END

# The rest is for iSCSI.

# open-iscsi logs in only once, at boot, and a session can stay broken after its target has restarted.
cat >/usr/local/sbin/sbd-login <<'END'
#!/bin/sh
while sleep 10; do
    for portal; do
        name=iqn.2026-01.invalid.duet:sbd-$portal
        target="--mode=node --targetname=$name"
        case $(lsblk -dnro STATE,RO "/dev/disk/by-path/ip-$portal:3260-iscsi-$name-lun-1" 2>/dev/null) in
        '') iscsiadm $target --rescan 2>/dev/null || iscsiadm $target --login ;;
        *offline*) iscsiadm $target --logout ;;
        'running 1') iscsiadm $target --rescan ;;
        esac
    done
done
END
chmod 755 /usr/local/sbin/sbd-login
cat >/etc/systemd/system/sbd-login.service <<END
[Unit]
Description=Log in to the missing iSCSI disks of sbd
After=iscsid.service open-iscsi.service
[Service]
ExecStart=/usr/local/sbin/sbd-login $portals
StandardOutput=null
[Install]
WantedBy=multi-user.target
END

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
systemctl enable --now iscsid open-iscsi sbd-login
# 15: it was logged in already.
said=$(iscsiadm --mode=node --loginall=automatic 2>&1) || [ $? = 15 ] || { echo "$said" >&2; exit 1; }
udevadm settle
