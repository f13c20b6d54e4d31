# SPDX-License-Identifier: Apache-2.0
# core/node/base: what this node may trust: messages, corosync, its own knowledge.
duet_library(node_base LAYER 7
  SOURCES alert_problems.cpp heartbeat.cpp learnt_delay.cpp planner.cpp self_fence.cpp solo_watch.cpp
          transport_guard.cpp trust.cpp turns.cpp
  DEPENDS node_services)
