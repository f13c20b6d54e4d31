# SPDX-License-Identifier: Apache-2.0
# tests/arch: rules of the tree, one test each (arch.py says what each protects). `purity` looks at the archives of this
# build; with sanitizers those call other things, so that the plain build must do it.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(rules layers borders order sizes folders fields comments mirror words banned agents
          protos wire format links citations pages
          states parts)
if(NOT DUET_SANITIZE)
  list(APPEND rules purity)
endif()
foreach(rule IN LISTS rules)
  add_test(NAME arch.${rule} COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/arch.py" ${rule}
    --source "${PROJECT_SOURCE_DIR}" --build "${PROJECT_BINARY_DIR}")
  set_tests_properties(arch.${rule} PROPERTIES LABELS arch TIMEOUT 900)
endforeach()

# The build itself refuses a library that uses one of its own layer or above.
configure_file(wrong_layer.cmake.in wrong_layer/CMakeLists.txt @ONLY)
add_test(NAME arch.layers_at_configure_time COMMAND "${CMAKE_COMMAND}" --fresh -G "${CMAKE_GENERATOR}"
  -S wrong_layer -B wrong_layer/build)
set_tests_properties(arch.layers_at_configure_time PROPERTIES LABELS arch
  PASS_REGULAR_EXPRESSION "duet_library\\(wrong\\): layer 2 may not use above of layer 2")
