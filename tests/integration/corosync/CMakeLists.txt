# SPDX-License-Identifier: Apache-2.0
# The wrapper of corosync against a real corosync of the test's own.
duet_test(corosync_integration LABEL integration
  SOURCES conf_forms_test.cpp health_test.cpp private_corosync.cpp session_test.cpp ../net/two_hosts.cpp
  DEPENDS corosync clock
  LINKS PkgConfig::COROSYNC)
