# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/sbd.
duet_test(sbd_test LABEL unit
  SOURCES delivery_test.cpp disk_test.cpp judgement_test.cpp margin_test.cpp preparation_test.cpp settings_test.cpp
  DEPENDS sbd)
