#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Makes this node a standby: DELETES its data, and copies that of the primary. PostgreSQL must not run here.
#
#   ip=192.168.122.100 ./copy.sh
set -eu

ip=${ip:-10.77.0.100}
data=/var/lib/postgresql/$(ls /usr/lib/postgresql)/main

cd /
rm -rf "$data.new"
runuser -u postgres -- pg_basebackup -h "$ip" -D "$data.new" -X stream -c fast
runuser -u postgres -- touch "$data.new/standby.signal"
rm -rf "$data"
mv "$data.new" "$data"
