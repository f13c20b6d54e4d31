# SPDX-License-Identifier: Apache-2.0
# Unit tests of platform/virt that need no libvirt.
duet_test(virt_test LABEL unit
  SOURCES choice_test.cpp domain_events_test.cpp migration_test.cpp pause_test.cpp ports_test.cpp
  DEPENDS base virt)
