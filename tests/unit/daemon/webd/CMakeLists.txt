# SPDX-License-Identifier: Apache-2.0
# Unit tests of duet-webd, on the cluster states that the command line is tested with. The program as a whole is tested
# in tests/e2e.
duet_test(webd_test LABEL unit SOURCES access_test.cpp overview_test.cpp site_test.cpp ../../cli/views.cpp
  DEPENDS webd_parts duetd_parts)
