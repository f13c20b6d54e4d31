# SPDX-License-Identifier: Apache-2.0
# Unit tests of agents/fence_xvm.
duet_test(fence_xvm_test LABEL unit
  SOURCES addresses_test.cpp callback_watch_test.cpp diagnosis_test.cpp help_test.cpp key_file_test.cpp
          host_tally_test.cpp open_requests_test.cpp
  DEPENDS agentmeta fencexvm xvm)
