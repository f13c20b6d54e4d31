#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# After a power cut of both nodes: lets the primary replay its log and end cleanly, so that the agent can start it
# again. Run it as root on that node, before the cluster is started. PostgreSQL refuses it on a standby.
set -eu

version=$(ls /usr/lib/postgresql)

cd /
runuser -u postgres -- "/usr/lib/postgresql/$version/bin/postgres" --single \
    -D "/etc/postgresql/$version/main" </dev/null
