# SPDX-License-Identifier: Apache-2.0
# core/setup: how two machines become a cluster: corosync.conf, checks before a set-up, pairing, changes on both nodes.
duet_library(setup LAYER 3
  SOURCES corosync_conf.cpp corosync_guard.cpp corosync_links.cpp corosync_options.cpp corosync_tree.cpp
          host_change.cpp network.cpp pairing.cpp set_up_addresses.cpp setup_check.cpp detection.cpp
          node_entries.cpp corosync_reload.cpp
          corosync_format.cpp replacement.cpp
  DEPENDS message model xvm base)
