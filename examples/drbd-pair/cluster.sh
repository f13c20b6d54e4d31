#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# After prepare.sh: ERASES both disks by making a file system, which the cluster mounts where the floating address is.
# Run it as root on one node, in a cluster that has a fence device.
#
#   ip=192.168.122.100 ./cluster.sh
set -eu

ip=${ip:-10.77.0.100}
netmask=${netmask:-24}

drbdadm wait-connect data
if [ "$(drbdadm dstate data)" != Inconsistent/Inconsistent ]; then
    echo "the disks have been used since prepare.sh, or DRBD is not connected; nothing was changed" >&2
    exit 1
fi
# Both disks are empty, so there is nothing to copy.
drbdadm new-current-uuid --clear-bitmap data/0
drbdadm primary data
mkfs.ext4 -q /dev/drbd0
drbdadm secondary data

duet resource create disk ocf:linbit:drbd drbd_resource=data \
    op start timeout=240s op stop timeout=100s op promote timeout=120s op demote timeout=90s op notify timeout=90s \
    op monitor interval=29s timeout=60s role=Promoted op monitor interval=31s timeout=60s role=Unpromoted \
    promotable notify=true
duet resource create files ocf:heartbeat:Filesystem device=/dev/drbd0 directory=/srv/data fstype=ext4 \
    op monitor interval=60s timeout=60s --group service --disabled
duet resource create address ocf:duet:IPaddr2 ip="$ip" cidr_netmask="$netmask" op monitor interval=30s \
    meta tickle-clients=true --group service
duet constraint colocation add service with Promoted disk-clone
duet constraint order promote disk-clone "then" start service
duet resource enable files
