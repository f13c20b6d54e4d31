# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/keepalived, and of the conversion that builds on it.
duet_test(keepalived_test LABEL unit SOURCES conf_test.cpp election_test.cpp golden_test.cpp stand_in_test.cpp
  DEPENDS cli_formats)
target_compile_definitions(keepalived_test PRIVATE
  DUET_GOLDEN_KEEPALIVED="${PROJECT_SOURCE_DIR}/tests/golden/keepalived")
