# SPDX-License-Identifier: Apache-2.0
# core/node/services: what every component uses.
duet_library(node_services LAYER 6
  SOURCES corosync_view.cpp group_channel.cpp local_config.cpp older_peer.cpp peer_hardware.cpp step_context.cpp
          story.cpp timeline.cpp writes.cpp
  DEPENDS sbd state admin policy fencing executor replica codec message model trace xvm base)
