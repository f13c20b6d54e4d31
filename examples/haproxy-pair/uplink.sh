#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# After cluster.sh: the group leaves a node that cannot reach the gateway, and stays if neither node can.
# Both nodes need the package pacemaker-resource-agents, which does not contain Pacemaker.
#
#   gateway=192.168.122.1 ./uplink.sh
set -eu

gateway=${gateway:?the address that the nodes must reach}

duet resource create ping ocf:pacemaker:ping host_list="$gateway" multiplier=1000 dampen=5s attempts=2 timeout=1 \
    op monitor interval=2s timeout=20s clone
# A preference, not a ban: with -INFINITY the group would stop when the gateway itself fails.
duet constraint location hagroup rule score=INFINITY defined pingd and pingd gt 0
