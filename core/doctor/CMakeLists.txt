# SPDX-License-Identifier: Apache-2.0
# core/doctor: the checks of `duet doctor`.
duet_library(doctor LAYER 6
  SOURCES cluster.cpp firewall.cpp machines.cpp network.cpp report.cpp sbd.cpp services.cpp
          hosts.cpp membership.cpp
  DEPENDS agentapi fencing sbd setup message model xvm base)
