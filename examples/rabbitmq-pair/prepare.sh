#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Leaves Debian's RabbitMQ to the cluster, and gives it the pair's cookie. Run it as root on both nodes.
set -eu

: "${password:?letters and digits, the same on both nodes}"
systemctl disable --now rabbitmq-server
printf %s "$password" | install -m 400 -o rabbitmq -g rabbitmq /dev/stdin /var/lib/rabbitmq/.erlang.cookie
