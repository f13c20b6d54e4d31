# SPDX-License-Identifier: Apache-2.0
# core/fencehost: the host half of fencing: fence_virt.conf, groups, replay memory, lanes, what is answered to whom.
# Apart from core/xvm, so that the agent, which must start in 5 ms, does not carry it.
duet_library(fencehost LAYER 2
  SOURCES callback.cpp conf_tree.cpp host_config.cpp host_datagram.cpp host_service.cpp lanes.cpp notifier.cpp
          permissions.cpp power_wire.cpp replay_memory.cpp holds.cpp host_callers.cpp
          turns.cpp
  DEPENDS base xvm)
