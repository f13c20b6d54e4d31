#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# MariaDB as a promotable clone, with a floating address on the primary. Run it as root on one node.
set -eu

printf %s "${password:?as for prepare.sh}" | duet resource create mariadb ocf:heartbeat:mariadb \
    node_list="${nodes:?both names}" replication_user=replica replication_passwd=- \
    op monitor interval=5s timeout=30s role=Promoted op monitor interval=2s timeout=30s role=Unpromoted \
    promotable notify=true
duet resource create mariadb-ip ocf:heartbeat:IPaddr2 ip="${ip:?the floating address}" cidr_netmask="${netmask:-24}" \
    op monitor interval=10s meta tickle-clients=true --disabled
duet constraint colocation add mariadb-ip with Promoted mariadb-clone INFINITY
duet constraint order promote mariadb-clone "then" start mariadb-ip
duet resource enable mariadb-ip
