#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Leaves Debian's Redis to the cluster, and lets it replicate. Run it as root on both nodes.
set -eu

: "${password:?letters and digits, the same on both nodes}"
systemctl disable --now redis-server
sed -i -E '/^(bind|requirepass|masterauth|repl-diskless-sync-delay) /d' /etc/redis/redis.conf
cat >>/etc/redis/redis.conf <<END
requirepass $password
masterauth $password
repl-diskless-sync-delay 0
END
