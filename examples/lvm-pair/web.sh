#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Runs Apache with its documents on the volume group "web". Run it as root on one node.
#
#   ip=192.168.122.100 ./web.sh
set -eu

: "${ip:?the floating address}"
netmask=${netmask:-24}

pcs resource create web-volume ocf:heartbeat:LVM-activate vgname=web vg_access_mode=system_id --group web
pcs resource create web-files Filesystem device=/dev/web/data directory=/var/www/html fstype=ext4 --group web
pcs resource create web-address IPaddr2 ip="$ip" cidr_netmask="$netmask" --group web
pcs resource create web-server apache configfile=/etc/apache2/apache2.conf statusurl=http://127.0.0.1/server-status \
    --group web
