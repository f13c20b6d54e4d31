# SPDX-License-Identifier: Apache-2.0
# platform/nodename: the name that corosync.conf gives this machine.
duet_library(nodename LAYER 4
  SOURCES node_name.cpp
  DEPENDS base message net process setup)
