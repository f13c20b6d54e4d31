#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Makes an empty shared disk a volume group with the volume "data" and a file system. Run it as root on one node.
#
#   disk=/dev/sdb group=web ./volume.sh
set -eu

: "${disk:?the empty shared disk}" "${group:?the name of the new volume group}"
if [ -n "$(wipefs "$disk")" ]; then
    echo "$disk is not empty; nothing was changed" >&2
    exit 1
fi

vgcreate --setautoactivation n "$group" "$disk"
lvcreate --extents 100%FREE --name data "$group"
mkfs.ext4 -q "/dev/$group/data"
vgchange --activate n "$group"
