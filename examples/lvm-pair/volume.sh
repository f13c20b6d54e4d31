#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Makes an empty shared disk a volume group with the volume "data" and a file system. Run it as root on one node.
#
#   disk=/dev/sdb group=web ./volume.sh
#   disk=/dev/sdc group=nfs directory=export ./volume.sh    # with this empty directory
set -eu

: "${disk:?the empty shared disk}" "${group:?the name of the new volume group}"
if [ -n "$(wipefs "$disk")" ]; then
    echo "$disk is not empty; nothing was changed" >&2
    exit 1
fi

vgcreate --setautoactivation n "$group" "$disk"
lvcreate --extents 90%FREE --name data "$group" # the rest is for snapshots
content=$(mktemp -d)
mkdir -p "$content/${directory:-}"
mkfs.ext4 -q -d "$content" "/dev/$group/data"
rm -r "$content"
vgchange --activate n "$group"
