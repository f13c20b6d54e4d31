#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# certbot's --deploy-hook: rolls the renewed certificate and its key out to both nodes, in one file as haproxy reads it.
set -eu

lineage=${RENEWED_LINEAGE:?is not set; it names a directory such as /etc/letsencrypt/live/example.org}
draft=$(mktemp /run/site.pem.XXXXXX)
trap 'rm -f "$draft"' EXIT

cat "$lineage/fullchain.pem" "$lineage/privkey.pem" >"$draft"
duet rollout site.pem "$draft"
