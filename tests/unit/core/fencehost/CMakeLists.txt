# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/fencehost.
duet_test(fencehost_test LABEL unit
  SOURCES
    callback_test.cpp
    conf_tree_test.cpp
    holds_test.cpp
    host_callers_test.cpp
    host_config_test.cpp
    host_datagram_test.cpp
    host_service_test.cpp
    lanes_test.cpp
    notifier_test.cpp
    permissions_test.cpp
    power_wire_test.cpp
    replay_memory_test.cpp
          turns_test.cpp
  DEPENDS base fencehost xvm)
