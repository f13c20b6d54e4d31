# SPDX-License-Identifier: Apache-2.0
# core/node/fencing: evidence and fence devices.
duet_library(node_fencing LAYER 8
  SOURCES agent_catalog.cpp devices.cpp dlm_requests.cpp evidence.cpp fence_history.cpp
          fencing_causes.cpp notices.cpp overdue_peer.cpp plug_check.cpp refuted_devices.cpp sbd_guard.cpp trials.cpp
          known_hosts.cpp power_inquiry.cpp unfencing.cpp
  DEPENDS node_config node_base)
