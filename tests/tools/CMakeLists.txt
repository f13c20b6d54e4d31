# SPDX-License-Identifier: Apache-2.0
# tests/tools: tools/test itself. A fault there would let the other tests pass unseen.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
foreach(test bootable build distribution judge lint preinst prerequisites recording runner scribe soak suite)
  add_test(NAME tools.${test} COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/${test}_test.py")
  set_tests_properties(tools.${test} PROPERTIES LABELS tools TIMEOUT 900
    ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/tools:${PROJECT_SOURCE_DIR}/tests/e2e")
endforeach()
if(CMAKE_GENERATOR STREQUAL "Ninja")
  # `tools/test NAME` builds these targets.
  add_test(NAME tools.targets COMMAND "${CMAKE_MAKE_PROGRAM}" -C "${PROJECT_BINARY_DIR}" -t query test_prep/tools.suite)
  set_tests_properties(tools.targets PROPERTIES LABELS tools)
endif()
