#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Redis as a promotable clone, with a floating address on the primary. Run it as root on one node.
set -eu

duet resource create redis ocf:heartbeat:redis \
    op monitor interval=5s timeout=60s role=Promoted op monitor interval=6s timeout=60s role=Unpromoted \
    promotable notify=true
duet resource create redis-ip ocf:heartbeat:IPaddr2 ip="${ip:?the floating address}" cidr_netmask="${netmask:-24}" \
    op monitor interval=10s meta tickle-clients=true --disabled
duet constraint colocation add redis-ip with Promoted redis-clone INFINITY
duet constraint order promote redis-clone "then" start redis-ip
duet resource enable redis-ip
