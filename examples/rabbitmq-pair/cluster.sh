#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# One RabbitMQ cluster of both nodes, with mirrored queues. Run it as root on one node.
set -eu

# The instances start one after the other, so that the second finds the first.
duet resource create rabbitmq ocf:heartbeat:rabbitmq-cluster \
    set_policy='mirror ^(?!amq\.).* {"ha-mode":"all","ha-sync-mode":"automatic"}' \
    op start timeout=300s op stop timeout=120s op notify timeout=60s op monitor interval=30s timeout=60s \
    clone ordered=true notify=true
