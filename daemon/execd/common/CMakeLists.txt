# SPDX-License-Identifier: Apache-2.0
# daemon/execd/common: the settings and the files that several parts use.
duet_library(execd_common LAYER 6
  SOURCES boot.cpp descriptor_wait.cpp file_check.cpp key_privacy.cpp last_starts.cpp node_files.cpp own_space.cpp
          planned_moves.cpp
  DEPENDS agentapi base clock codec ipc keyfile listed log loop message model net process sbd service setup trace units
          xvm
  LINKS OpenSSL::Crypto)
