#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Makes this node a standby: copies the data of the primary. Its own data is kept beside it, as main.old.TIME.
#
#   ip=192.168.122.100 ./copy.sh
set -eu

ip=${ip:-10.77.0.100}
data=/var/lib/postgresql/$(ls /usr/lib/postgresql)/main

cd /
if runuser -u postgres -- /usr/lib/postgresql/*/bin/pg_ctl status -D "$data" >/dev/null 2>&1; then
    echo "PostgreSQL is running here; nothing was changed" >&2
    exit 1
fi
rm -rf "$data.new"
runuser -u postgres -- pg_basebackup -h "$ip" -D "$data.new" -X stream -c fast
runuser -u postgres -- touch "$data.new/standby.signal"
mv "$data" "$data.old.$(date +%s)"
mv "$data.new" "$data"
