#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Adds a second link, sbd and both fencing levels to a running cluster. Run it as root on either node, and again if it
# has failed.
set -eu

: "${portals:?the addresses of the three machines with a disk}"
: "${link:?NODE=ADDRESS of both nodes in the second network}"
: "${map:?which virtual machine is which node, as in server1:Node1;server4:Node4; or none for physical nodes}"
nodes=$(echo "$link" | sed 's/=[^ ]*//g')
set --
for portal in $portals; do
    set -- "$@" "device=/dev/disk/by-path/ip-$portal:3260-iscsi-iqn.2026-01.invalid.duet:sbd-$portal-lun-1"
done

# shellcheck disable=SC2086  # one word for each node
grep -q ring1_addr /etc/corosync/corosync.conf || duet cluster link add $link

# The watchdog timeout is twice sbd's default, so a short network or host stall resets no node. msgwait becomes 25 s.
# After an interruption before `enable`, this asks whether to initialise the disks again.
duet stonith sbd config | grep -q invalid.duet:sbd- || duet stonith sbd device setup "$@" watchdog-timeout=10
duet stonith sbd enable "$@"
for node in $nodes; do
    duet stonith sbd status | grep -qx "$node: YES | YES | YES" || duet cluster stop "$node"
    duet cluster start "$node" --wait=120
done

[ "$map" != none ] || exec duet stonith create disk fence_sbd
duet stonith create vmfence fence_xvm pcmk_host_map="$map" notice=yes op monitor interval=30s
duet stonith create disk fence_sbd
for node in $nodes; do
    duet stonith level add 1 "$node" vmfence
    duet stonith level add 2 "$node" disk
done
