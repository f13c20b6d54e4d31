# SPDX-License-Identifier: Apache-2.0
# core/node: NodeCore, the state machine of one node.
duet_library(node LAYER 6
  SOURCES cluster_view.cpp commits.cpp devices.cpp driver_trace.cpp emergency.cpp evidence.cpp fencing.cpp join.cpp
          leave.cpp lifetimes.cpp members.cpp node_core.cpp notices.cpp operations.cpp overrides.cpp requests.cpp
          resource_use.cpp story.cpp stream.cpp timeline.cpp trials.cpp trust.cpp turns.cpp unconfirmed.cpp
          unfencing.cpp writes.cpp
          fencing_causes.cpp retries.cpp common_host.cpp overdue_peer.cpp alert_problems.cpp
  DEPENDS admin policy fencing executor replica codec message model trace xvm base)
