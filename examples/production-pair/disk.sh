#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Exports one small disk for sbd by iSCSI. Run it as root on both hosts and on a third machine, with tgt installed.
set -eu

: "${address:?the address at which the nodes reach this machine}" "${nodes:?the addresses of both nodes}"
disk=/var/lib/duet-sbd.img
[ -e $disk ] || (umask 077 && dd if=/dev/zero of=$disk bs=1M count=8 conv=fsync status=none)
{
    echo "<target iqn.2026-01.invalid.duet:sbd-$address>"
    echo "    backing-store $disk"
    # A message that is acknowledged must outlast a power cut.
    echo "    write-cache off"
    for node in $nodes; do echo "    initiator-address $node"; done
    echo "</target>"
} >/etc/tgt/conf.d/duet-sbd.conf
tgt-admin --execute
