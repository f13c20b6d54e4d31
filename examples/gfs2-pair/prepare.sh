#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Lets LVM use lvmlockd, and keeps systemd from starting the lock daemons. Run it as root on both nodes.
set -eu

systemctl disable --now lvmlocks lvmlockd dlm
systemctl mask lvmlocks lvmlockd dlm
sed -i 's/^[[:space:]#]*use_lvmlockd = .*/\tuse_lvmlockd = 1/' /etc/lvm/lvm.conf
