# SPDX-License-Identifier: Apache-2.0
# core/fencing: devices and levels, and the machine that brings a target down.
duet_library(fencing LAYER 4
  SOURCES decision.cpp fencer.cpp host_hold.cpp job.cpp level_run.cpp power_restorer.cpp power_states.cpp schedule.cpp
          silence_watch.cpp window_wait.cpp agent.cpp off_time.cpp outlet_times.cpp device.cpp device_check.cpp
          device_parameters.cpp device_use.cpp target_list.cpp trial.cpp unfencer.cpp
          turn_text.cpp
  DEPENDS agentapi message model xvm base)
