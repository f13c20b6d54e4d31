# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform/log and platform/syslog.
duet_test(log_test LABEL unit SOURCES log_test.cpp private_log_test.cpp rate_limit_test.cpp syslog_queue_test.cpp
  DEPENDS log syslog)
