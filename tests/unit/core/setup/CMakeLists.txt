# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/setup.
duet_test(setup_test LABEL unit
  SOURCES
    change_lab.cpp
    corosync_conf_test.cpp
    corosync_guard_test.cpp
    corosync_links_test.cpp
    corosync_options_test.cpp
    corosync_tree_test.cpp
    detection_test.cpp
    host_change_test.cpp
    network_test.cpp
    pairing_test.cpp
    set_up_addresses_test.cpp
    setup_check_test.cpp
    node_entries_test.cpp
    corosync_reload_test.cpp
    replacement_test.cpp
    corosync_format_test.cpp
  DEPENDS setup)
