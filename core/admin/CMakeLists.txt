# SPDX-License-Identifier: Apache-2.0
# core/admin: one function per request: configuration edits.
duet_library(admin LAYER 5
  SOURCES attributes.cpp between.cpp common.cpp constraints.cpp devices.cpp edit.cpp groups.cpp
          move_obstacle.cpp move_outcome.cpp resources.cpp alerts.cpp clones.cpp temporary_stops.cpp node_names.cpp
          agent_input.cpp merge.cpp
  DEPENDS policy message model base)
