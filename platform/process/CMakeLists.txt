# SPDX-License-Identifier: Apache-2.0
# platform/process: starting programs, holding on to them, their cgroups, and which of them may be started.
duet_library(process LAYER 3
  SOURCES agent_file.cpp block_device.cpp cgroup.cpp child.cpp durable_directory.cpp read_file.cpp session.cpp
          gate_marks.cpp own_kernel.cpp unit_files.cpp unit_links.cpp dlm_daemon.cpp replaced_files.cpp
          run.cpp run_record.cpp trace_privacy.cpp write_file.cpp listing.cpp
  DEPENDS agentapi base clock loop)
