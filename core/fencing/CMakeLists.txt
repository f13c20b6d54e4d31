# SPDX-License-Identifier: Apache-2.0
# core/fencing: devices and levels, and the machine that brings a target down.
duet_library(fencing LAYER 4
  SOURCES agent.cpp device.cpp device_check.cpp device_parameters.cpp device_use.cpp fencer.cpp fencer_calls.cpp
          target_list.cpp trial.cpp unfencer.cpp race.cpp decision.cpp fencer_hold.cpp fencer_silence.cpp
          fencer_slots.cpp off_time.cpp
  DEPENDS agentapi message model xvm base)
