# SPDX-License-Identifier: Apache-2.0
# tests/tour: the program behind `tools/demo simulate`.
duet_program(duet-tour SOURCES main.cpp pair.cpp DEPENDS sim status)
target_compile_definitions(duet-tour PRIVATE DUET_VERSION="${PROJECT_VERSION}")
set_property(TARGET duet-tour PROPERTY UNITY_BUILD ON)

find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME sim.tour COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/tour_test.py"
         BUILD_DEPENDS duet-tour)
set_tests_properties(sim.tour PROPERTIES LABELS sim TIMEOUT 900
  ENVIRONMENT "DUET_TOUR=$<TARGET_FILE:duet-tour>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tools")
