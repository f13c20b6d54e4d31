#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Exports a directory of the volume group "nfs". Run it as root on one node.
#
#   ip=192.168.122.101 clients=192.168.122.0/24 ./nfs.sh
set -eu

: "${ip:?the floating address}" "${clients:?the network that may mount the export}"
netmask=${netmask:-24}
if ! getent hosts "$ip" >/dev/null; then
    echo "nfsnotify needs a name for $ip; add one to /etc/hosts on both nodes. Nothing was changed" >&2
    exit 1
fi

pcs resource create nfs-volume ocf:heartbeat:LVM-activate vgname=nfs vg_access_mode=system_id --group nfs
pcs resource create nfs-files Filesystem device=/dev/nfs/data directory=/srv/nfs fstype=ext4 --group nfs
# A client reclaims its locks only from a server with the same scope, which by default is the host name.
pcs resource create nfs-daemon nfsserver nfs_shared_infodir=/srv/nfs/state nfs_no_notify=true nfs_server_scope="$ip" \
    --group nfs
pcs resource create nfs-export exportfs clientspec="$clients" options=rw,sync,no_root_squash directory=/srv/nfs/export \
    fsid=0 --group nfs
# The address starts after the export and stops before it, or a client would be told that its files are gone.
pcs resource create nfs-address IPaddr2 ip="$ip" cidr_netmask="$netmask" --group nfs
pcs resource create nfs-notify nfsnotify source_host="$ip" --group nfs
