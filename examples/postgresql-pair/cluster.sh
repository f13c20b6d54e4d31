#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# PostgreSQL as a promotable clone, with a floating address on the primary. Run it as root on the node whose data is to
# be the first primary, in a cluster that has a fence device. It leaves the other node in standby, for copy.sh.
#
#   ip=192.168.122.100 other=server4 ./cluster.sh
set -eu

ip=${ip:-10.77.0.100}
netmask=${netmask:-24}
other=${other:?the name of the other node}
version=$(ls /usr/lib/postgresql)

duet node standby "$other"
duet resource create db ocf:heartbeat:pgsqlms bindir="/usr/lib/postgresql/$version/bin" \
    pgdata="/etc/postgresql/$version/main" datadir="/var/lib/postgresql/$version/main" \
    op start timeout=60s op stop timeout=60s op promote timeout=30s op demote timeout=120s op notify timeout=60s \
    op monitor interval=15s timeout=10s role=Promoted op monitor interval=16s timeout=10s role=Unpromoted \
    meta migration-threshold=5 promotable notify=true --disabled
duet resource create dbip ocf:heartbeat:IPaddr2 ip="$ip" cidr_netmask="$netmask" op monitor interval=10s \
    meta tickle-clients=true --disabled
duet constraint colocation add dbip with Promoted db-clone INFINITY
# The standby replicates through the address, so the address must outlast the demote.
duet constraint order promote db-clone "then" start dbip symmetrical=false kind=Mandatory
duet constraint order demote db-clone "then" stop dbip symmetrical=false kind=Mandatory
# The resources start last: if pcs runs these commands, a constraint command can overwrite a new promotion score.
duet resource enable db-clone dbip --wait=60
