# SPDX-License-Identifier: Apache-2.0
# tests/formats: the formats of a configuration, through the program and the readers that users have.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME formats.round_trip COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/round_trip_test.py"
         BUILD_DEPENDS duet)
set_tests_properties(formats.round_trip PROPERTIES LABELS tools TIMEOUT 900 ENVIRONMENT "DUET=$<TARGET_FILE:duet>")
