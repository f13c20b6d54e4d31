#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# keepalived.conf as Duet's commands. Change the names and the address, and run it as root on one node.
set -eu

# virtual_ipaddress and interface. Without stickiness the address moves back, as it does without nopreempt.
duet resource create VIP ocf:duet:IPaddr2 ip=10.77.0.100 cidr_netmask=24 nic=eth0 meta resource-stickiness=0 \
    tickle-clients=true
# priority
duet constraint location VIP prefers server1=101 server4=100
# keepalived leaves haproxy to systemd. With this line Duet runs it on both nodes, and restarts it if it dies or hangs.
# Without failure-timeout, a node on which it could not start stays failed.
duet resource create haproxy systemd:haproxy op monitor interval=2s meta failure-timeout=10s clone
# vrrp_script, track_script and weight
duet resource track VIP haproxy process=haproxy interval=2s weight=2
# notify. Root must first permit the script on both nodes, with the line in the file readiness.conf beside this one.
#   duet resource notify VIP any=report instance=web
