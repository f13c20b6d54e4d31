# SPDX-License-Identifier: Apache-2.0
# core/node/members: nodes that join, leave or are lost, and what depends on that.
duet_library(node_members LAYER 9
  SOURCES emergency.cpp fence_facts.cpp fencing.cpp join.cpp join_report.cpp leave.cpp leave_inquiry.cpp
          lone_start.cpp members.cpp own_fitness.cpp own_readiness.cpp snapshots.cpp succession.cpp
          common_host.cpp host_turn.cpp
  DEPENDS node_fencing)
