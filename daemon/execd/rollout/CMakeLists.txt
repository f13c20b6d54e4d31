# SPDX-License-Identifier: Apache-2.0
# daemon/execd/rollout: replaces the files of a service, and takes that back.
duet_library(execd_rollout LAYER 9
  SOURCES file_steps.cpp file_swap.cpp file_targets.cpp key_pairs.cpp load_evidence.cpp managed_users.cpp
          rollouts.cpp
  DEPENDS execd_watches)
