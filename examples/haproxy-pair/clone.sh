#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# After cluster.sh: haproxy runs on both nodes, so a takeover only moves the address. The running haproxy is kept.
set -eu

duet resource ungroup hagroup
duet resource clone haproxy
duet constraint colocation add VIP with haproxy-clone
duet constraint order haproxy-clone "then" VIP
