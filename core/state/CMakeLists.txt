# SPDX-License-Identifier: Apache-2.0
# core/state: StateWriter, which makes every change of a node's shared state.
duet_library(state LAYER 5
  SOURCES operation_result.cpp write_members.cpp write_records.cpp write_resources.cpp
  DEPENDS replica policy fencing agentapi message model base)
