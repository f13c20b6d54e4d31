# SPDX-License-Identifier: Apache-2.0
# cli/agents: finds and describes the agents that are installed on this machine.
duet_library(cli_agents LAYER 8
  SOURCES by_hand.cpp catalog.cpp operations.cpp unusable.cpp values.cpp
  DEPENDS cli_words agentmeta process)
