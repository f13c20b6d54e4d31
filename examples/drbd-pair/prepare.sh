#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Makes an empty disk one half of the DRBD resource "data". Run it as root on both nodes, with the same values.
#
#   disk=/dev/vdb first=server1 first_ip=192.168.122.11 second=server4 second_ip=192.168.122.14 ./prepare.sh
set -eu

disk=${disk:?the empty disk}
first=${first:-server1}
first_ip=${first_ip:-10.77.0.11}
second=${second:-server4}
second_ip=${second_ip:-10.77.0.14}

if [ -n "$(wipefs "$disk")" ] || [ -e /etc/drbd.d/data.res ]; then
    echo "$disk is not empty, or /etc/drbd.d/data.res exists; nothing was changed" >&2
    exit 1
fi

# resource-and-stonith: a primary that loses its peer acknowledges no write until the handler has answered.
cat >/etc/drbd.d/data.res <<END
resource data {
    device /dev/drbd0;
    disk $disk;
    meta-disk internal;
    net { protocol C; }
    disk { fencing resource-and-stonith; }
    handlers {
        fence-peer "/usr/libexec/duet/tools/duet-fence-peer";
        after-resync-target "/usr/libexec/duet/tools/duet-unfence-peer";
    }
    on $first { address $first_ip:7789; }
    on $second { address $second_ip:7789; }
}
END

mkdir -p /srv/data
drbdadm create-md data
drbdadm up data
