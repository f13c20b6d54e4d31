# SPDX-License-Identifier: Apache-2.0
# platform/listed: root's lists on this node: readiness.conf, the consent to roll-outs, and the files that they cover.
# Also the record of roll-outs, and the files that keepalived.conf names.
duet_library(listed LAYER 4
  SOURCES consent.cpp keepalived_files.cpp list.cpp rolled_out.cpp script.cpp survey.cpp
  DEPENDS base keepalived loop message model process)
