#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Leaves a new installation of Debian's MariaDB to the cluster, and lets it replicate. Run it as root on both nodes.
set -eu

: "${id:?1 on one node and 2 on the other}" "${password:?letters and digits, the same on both nodes}"
cat >/etc/mysql/mariadb.conf.d/90-pair.cnf <<END
[mariadbd]
bind-address = *
server-id = $id
log-bin = binlog
relay-log = relay
read-only = on
# After a crash, drop what the replica has not acknowledged.
rpl-semi-sync-slave-enabled = on
END
install -d -o mysql -g adm /var/log/mysql
systemctl restart mariadb
# The agent elects a primary by GTID, so both need one, and it must be the same.
mariadb <<END
set session server_id = 1;
grant binlog monitor, slave monitor, replication slave, replication slave admin, read_only admin, connection admin,
      super, process, reload on *.* to replica@'%' identified by '$password';
set global gtid_slave_pos = @@gtid_binlog_pos;
END
systemctl disable --now mariadb
