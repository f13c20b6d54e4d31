# SPDX-License-Identifier: Apache-2.0
# duet_library(), duet_program(), duet_test(): one folder, one library, one layer. A dependency that is not in a lower
# layer stops the configuration, so that the direction of the arrows in docs/internals/ARCHITECTURE.md cannot rot.

# duet_library(NAME LAYER n SOURCES a.cpp ... [DEPENDS other duet libraries] [LINKS foreign targets])
# Makes the static library duet_NAME. Includes are written from the top of the tree: "core/base/result.hpp".
function(duet_library name)
  cmake_parse_arguments(ARG "" "LAYER" "SOURCES;DEPENDS;LINKS" ${ARGN})
  if(NOT DEFINED ARG_LAYER)
    message(FATAL_ERROR "duet_library(${name}): LAYER is missing")
  endif()
  if(ARG_SOURCES)
    set(scope PUBLIC)
    add_library(duet_${name} STATIC ${ARG_SOURCES})
  else()
    set(scope INTERFACE)
    add_library(duet_${name} INTERFACE)
  endif()
  set_property(GLOBAL PROPERTY DUET_LAYER_${name} ${ARG_LAYER})
  set_property(GLOBAL APPEND PROPERTY DUET_LIBRARIES ${name})
  target_include_directories(duet_${name} ${scope} "${PROJECT_SOURCE_DIR}")
  foreach(dependency IN LISTS ARG_DEPENDS)
    get_property(below GLOBAL PROPERTY DUET_LAYER_${dependency})
    if(NOT DEFINED below OR below STREQUAL "")
      message(FATAL_ERROR "duet_library(${name}): ${dependency} is not known; is its folder added before this one?")
    endif()
    if(NOT below LESS ARG_LAYER)
      message(FATAL_ERROR
        "duet_library(${name}): layer ${ARG_LAYER} may not use ${dependency} of layer ${below}; "
        "see docs/internals/ARCHITECTURE.md")
    endif()
    target_link_libraries(duet_${name} ${scope} duet_${dependency})
  endforeach()
  target_link_libraries(duet_${name} ${scope} ${ARG_LINKS})
  if(ARG_SOURCES)
    target_link_libraries(duet_${name} PRIVATE duet_warnings)
    duet_use_precompiled_header(duet_${name} libraries)
  endif()
endfunction()

# All that is installed, without the tests: enough to make the packages.
add_custom_target(duet_product)

function(duet_install_program name destination)
  install(TARGETS ${name} RUNTIME DESTINATION ${destination})
  add_dependencies(duet_product ${name})
  if(DUET_QUICK AND NOT DUET_SANITIZE)  # symbols would be half of what each lab copies
    target_link_options(${name} PRIVATE -s)
  endif()
endfunction()

# duet_program(NAME DESTINATION dir SOURCES ... [DEPENDS ...] [LINKS ...]): an installed executable of layer 6.
function(duet_program name)
  cmake_parse_arguments(ARG "" "DESTINATION" "SOURCES;DEPENDS;LINKS" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}")
  list(TRANSFORM ARG_DEPENDS PREPEND duet_)
  target_link_libraries(${name} PRIVATE duet_warnings ${ARG_DEPENDS} ${ARG_LINKS})
  if(ARG_DESTINATION)
    duet_install_program(${name} ${ARG_DESTINATION})
  endif()
  if(ARG_DEPENDS)  # the others are a few lines over the C library
    duet_use_precompiled_header(${name} libraries)
  endif()
endfunction()

# duet_test(NAME LABEL unit|integration|sim SOURCES ... [DEPENDS ...] [LINKS ...]): a Catch2 program, one ctest.
function(duet_test name)
  cmake_parse_arguments(ARG "" "LABEL" "SOURCES;DEPENDS;LINKS" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_include_directories(${name} PRIVATE "${PROJECT_SOURCE_DIR}")
  list(TRANSFORM ARG_DEPENDS PREPEND duet_)
  target_link_libraries(${name} PRIVATE duet_warnings ${ARG_DEPENDS} ${ARG_LINKS} Catch2::Catch2WithMain)
  set_property(TARGET ${name} PROPERTY UNITY_BUILD ON)  # in every preset: Catch2's header costs more than most tests
  if(DUET_MUTANTS)
    if(NOT TARGET duet_selected_mutant)
      add_library(duet_selected_mutant OBJECT "${PROJECT_SOURCE_DIR}/tests/unit/selected_mutant.cpp")
      target_include_directories(duet_selected_mutant PRIVATE "${PROJECT_SOURCE_DIR}")
    endif()
    target_link_libraries(${name} PRIVATE duet_selected_mutant duet_base)
  endif()
  target_link_libraries(${name} PRIVATE duet_test_options)
  duet_use_precompiled_header(${name} tests)
  # A case with the tag [not-sanitized] judges speed or memory, which would be the sanitizer's.
  set(selection "")
  set(seconds 1500)  # the limit only ends a hang: what a test judges, it measures itself
  if(DUET_SANITIZE)
    set(selection "~[not-sanitized]")
    set(seconds 3600)  # node_test takes about 800 s with sanitizers, and some machines are three times slower
  endif()
  if(Catch2_VERSION VERSION_LESS 3)  # from then on, a program that runs no test fails by default
    list(APPEND selection --warn NoTests)
  endif()
  add_test(NAME ${name} COMMAND ${name} --min-duration 1 ${selection})
  set_tests_properties(${name} PROPERTIES LABELS ${ARG_LABEL} TIMEOUT ${seconds})
  if(NOT TARGET duet_${ARG_LABEL}_tests)  # builds all tests of one label: duet_unit_tests, ...
    add_custom_target(duet_${ARG_LABEL}_tests)
  endif()
  add_dependencies(duet_${ARG_LABEL}_tests ${name})
endfunction()
