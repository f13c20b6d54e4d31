#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Configures Debian's PostgreSQL instance for replication. Run it as root on both nodes.
#
#   ip=192.168.122.100 own=192.168.122.11 network=192.168.122.0/24 ./prepare.sh
#
# ip: the floating address. own: this node's address. The "trust" lines are for a lab only.
set -eu

ip=${ip:-10.77.0.100}
own=${own:?the address of this node}
network=${network:-10.77.0.0/24}
version=$(ls /usr/lib/postgresql)
conf=/etc/postgresql/$version/main

# A crashed primary must not rejoin by itself: the agent cannot stop it, and the node would be fenced again.
systemctl disable duetd
systemctl disable --now postgresql
systemctl stop "postgresql@$version-main"
echo disabled >"$conf/start.conf"

cat >"$conf/conf.d/ha.conf" <<END
listen_addresses = '*'
wal_keep_size = 256MB
hot_standby_feedback = on
primary_conninfo = 'host=$ip user=postgres application_name=$(uname -n)'
END

cp -n "$conf/pg_hba.conf" "$conf/pg_hba.conf.before"
# The two refusals keep a node from replicating from itself.
cat >"$conf/pg_hba.conf" <<END
local all         all                 peer
host  replication postgres $ip/32     reject
host  replication postgres $own/32    reject
host  replication postgres $network   trust
host  all         postgres $network   trust
END
