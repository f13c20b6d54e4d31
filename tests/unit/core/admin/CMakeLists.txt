# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/admin.
duet_test(admin_test LABEL unit
  SOURCES attributes_test.cpp between_test.cpp common_test.cpp constraints_test.cpp devices_test.cpp edit_test.cpp
          groups_test.cpp merge_test.cpp move_obstacle_test.cpp resources_test.cpp
          alerts_test.cpp clones_test.cpp
          move_outcome_test.cpp temporary_stops_test.cpp node_names_test.cpp agent_input_test.cpp
  DEPENDS admin agentapi)
