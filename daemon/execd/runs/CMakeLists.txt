# SPDX-License-Identifier: Apache-2.0
# daemon/execd/runs: operations of agents and units.
duet_library(execd_runs LAYER 7
  SOURCES agent_command.cpp agent_log.cpp fitness_watch.cpp kernel_probe.cpp notice_key.cpp operations.cpp
          paused_triggers.cpp places.cpp reloads.cpp run_trace.cpp supervised.cpp transient.cpp unit_family.cpp
          unit_operation.cpp unit_stop.cpp batch.cpp batch_queue.cpp operations_in_batches.cpp
  DEPENDS execd_common)
