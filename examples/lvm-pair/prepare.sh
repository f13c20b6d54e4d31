#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Gives LVM a system ID, and takes Apache and the NFS server out of the boot. Run it as root on both nodes.
set -eu

# A volume group with a system ID can be activated only by the node that has this ID.
sed -i 's/^[[:space:]#]*system_id_source = .*/\tsystem_id_source = "uname"/' /etc/lvm/lvm.conf
lvm systemid | grep -F "$(uname -n)"

if [ -e /usr/sbin/apache2 ]; then
    systemctl disable --now apache2
fi
if [ -e /usr/sbin/rpc.nfsd ]; then
    systemctl disable --now nfs-server
    systemctl stop nfsdcld rpc-statd
fi
# The agent nfsserver prefers Debian's init script to systemd. It then leaves nfsdcld running, which keeps the shared
# file system busy.
if [ -x /etc/init.d/nfs-kernel-server ]; then
    dpkg-statoverride --update --add root root 644 /etc/init.d/nfs-kernel-server
fi
