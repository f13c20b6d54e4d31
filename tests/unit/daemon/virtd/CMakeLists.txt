# SPDX-License-Identifier: Apache-2.0
# Unit tests of daemon/virtd.
duet_test(virtd_test LABEL unit
  SOURCES configure_test.cpp domain_bridge_test.cpp files_test.cpp key_pair_test.cpp power_test.cpp
          replay_file_test.cpp replay_store_test.cpp replay_writer_test.cpp set_up_test.cpp
          panic_check_test.cpp
  DEPENDS base fencehost process virt virtd_parts xvm)
