# SPDX-License-Identifier: Apache-2.0
# Unit tests of the small parts of duetd; the whole is tested in tests/integration/daemon.
duet_test(duetd_test LABEL unit
  SOURCES cluster_check_test.cpp end_limit_test.cpp notice_listener_test.cpp options_test.cpp stored_view_test.cpp
          reader_view_test.cpp tracer_test.cpp alert_watch_test.cpp disk_watch_test.cpp crash_loop_test.cpp
          own_network_test.cpp farewell_question_test.cpp
  DEPENDS duetd_parts)
