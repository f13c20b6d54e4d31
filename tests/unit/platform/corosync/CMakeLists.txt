# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform/corosync: what needs no corosync.
duet_test(corosync_test LABEL unit
  SOURCES cluster_info_test.cpp send_queue_test.cpp view_tracker_test.cpp link_history_test.cpp
  DEPENDS corosync)
