#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# keepalived.conf as Duet's commands. Change the names and the address, and run it as root on one node.
set -eu

# virtual_ipaddress and interface. Without stickiness the address moves back, as it does without nopreempt.
duet resource create VIP ocf:duet:IPaddr2 ip=10.77.0.100 cidr_netmask=24 nic=eth0 meta resource-stickiness=0 \
    tickle-clients=true
# priority
duet constraint location VIP prefers server1=101 server4=100
# vrrp_script: haproxy runs on both nodes. Without failure-timeout, a node on which it could not start stays failed.
duet resource create haproxy systemd:haproxy op monitor interval=2s meta failure-timeout=10s clone
# track_script and weight
duet constraint colocation add VIP with haproxy-clone 2
