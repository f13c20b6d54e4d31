# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/state.
duet_test(state_test LABEL unit
  SOURCES operation_result_test.cpp write_members_test.cpp write_records_test.cpp write_resources_test.cpp
  DEPENDS state)
