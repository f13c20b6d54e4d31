# SPDX-License-Identifier: Apache-2.0
# tests/docs: what README and docs name exists, and the codemap is that of the build.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME docs.names COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/docs_check.py")
add_test(NAME docs.installed
         COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/installed_check.py" "${CMAKE_COMMAND}")
add_test(NAME docs.ports COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/ports_check.py")
add_test(NAME docs.codes COMMAND Python3::Interpreter -B "${CMAKE_CURRENT_SOURCE_DIR}/codes_check.py")
file(STRINGS "${PROJECT_SOURCE_DIR}/rpm/duet.spec" spec_version REGEX "^Version:")
string(REGEX REPLACE "^Version: +" "" spec_version "${spec_version}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/rpm/duet.spec")
add_test(NAME docs.spec_version COMMAND test "${spec_version}" = "${PROJECT_VERSION}")
set_tests_properties(docs.names docs.installed docs.ports docs.codes docs.spec_version
                     PROPERTIES LABELS arch TIMEOUT 900)
