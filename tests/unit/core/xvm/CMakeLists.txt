# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/xvm. The vectors were captured from fence_xvm and fence_virtd 4.12.1.
duet_test(xvm_test LABEL unit
  SOURCES agent_options_test.cpp agent_session_test.cpp challenge_test.cpp host_list_test.cpp
          notice_test.cpp request_test.cpp secret_test.cpp vectors.cpp
          turn_test.cpp
  DEPENDS xvm
  LINKS nlohmann_json::nlohmann_json)
target_compile_definitions(xvm_test PRIVATE
  DUET_XVM_VECTORS="${PROJECT_SOURCE_DIR}/tests/golden/xvm/fence-virt-vectors.json")
