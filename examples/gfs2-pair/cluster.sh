#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Makes GFS2 on an empty shared disk, and mounts it on both nodes. Run it as root on one node.
#
#   disk=/dev/sdb ./cluster.sh
set -eu

: "${disk:?the empty shared disk}"
if [ -n "$(wipefs "$disk")" ]; then
    echo "$disk is not empty; nothing was changed" >&2
    exit 1
fi

pcs property set no-quorum-policy=freeze
pcs resource create dlm --group locking ocf:pacemaker:controld op monitor interval=30s on-fail=fence
pcs resource clone locking interleave=true
pcs resource create lvmlockd --group locking ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --wait=300

vgcreate --shared shared "$disk"
lvcreate --activate sy --extents 100%FREE --name data shared
# Each node needs a journal, and only the cluster of this name can mount the file system.
cluster=$(corosync-cmapctl -g totem.cluster_name | sed 's/.* = //')
mkfs.gfs2 -O -j 2 -p lock_dlm -t "$cluster:data" /dev/shared/data

pcs resource create volume --group storage ocf:heartbeat:LVM-activate lvname=data vgname=shared \
    activation_mode=shared vg_access_mode=lvmlockd
pcs resource clone storage interleave=true
pcs constraint order start locking-clone "then" storage-clone
pcs constraint colocation add storage-clone with locking-clone
pcs resource create files --group storage ocf:heartbeat:Filesystem device=/dev/shared/data directory=/srv/shared \
    fstype=gfs2 options=noatime op monitor interval=10s on-fail=fence
