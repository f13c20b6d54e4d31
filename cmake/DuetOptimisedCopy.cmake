# SPDX-License-Identifier: Apache-2.0
# Without optimisation the simulator is ten times slower. The quick build therefore compiles the libraries in which it
# spends its time a second time, for the simulator alone, so that the demo does not wait for the optimiser.
# No installed program links these copies, so they have the mutants too.
add_library(duet_optimisation INTERFACE)
target_compile_options(duet_optimisation INTERFACE -O1)
target_compile_definitions(duet_optimisation INTERFACE DUET_MUTANTS)
if(DUET_PRECOMPILED_HEADERS)
  duet_make_precompiled_header(optimised OPTIONS duet_optimisation)
endif()

# Makes the library duet_NAME_optimised from the sources and include paths of duet_NAME.
function(duet_optimised_copy name)
  set(original duet_${name})
  set(copy duet_${name}_optimised)
  get_property(folder TARGET ${original} PROPERTY SOURCE_DIR)
  get_property(sources TARGET ${original} PROPERTY SOURCES)
  list(TRANSFORM sources PREPEND "${folder}/" REGEX "^[^/]")
  add_library(${copy} STATIC EXCLUDE_FROM_ALL ${sources})
  set_property(TARGET ${copy} PROPERTY UNITY_BUILD ON)
  target_include_directories(${copy} PRIVATE "$<TARGET_PROPERTY:${original},INCLUDE_DIRECTORIES>")
  target_compile_options(${copy} PRIVATE -w)  # the original shows the warnings
  target_link_libraries(${copy} PRIVATE duet_warnings duet_optimisation)
  add_dependencies(${copy} duet_proto)  # for the generated files
  if(DUET_PRECOMPILED_HEADERS)
    target_precompile_headers(${copy} REUSE_FROM duet_pch_optimised)
  endif()
endfunction()

# duet_link_optimised(PROGRAMS ... LIBRARIES ...): the programs get optimised copies of these libraries.
function(duet_link_optimised)
  cmake_parse_arguments(ARG "" "" "PROGRAMS;LIBRARIES" ${ARGN})
  if(NOT DUET_QUICK OR DUET_SANITIZE)
    return()
  endif()
  set(copies "")
  foreach(name IN LISTS ARG_LIBRARIES)
    duet_optimised_copy(${name})
    list(APPEND copies "$<LINK_LIBRARY:WHOLE_ARCHIVE,duet_${name}_optimised>")
  endforeach()
  foreach(program IN LISTS ARG_PROGRAMS)
    get_property(links TARGET ${program} PROPERTY LINK_LIBRARIES)
    set_property(TARGET ${program} PROPERTY LINK_LIBRARIES ${copies} ${links})
    target_compile_definitions(${program} PRIVATE DUET_MUTANTS)
    # An original can still be linked for the sake of an inline function. The copies come first, so their symbols win.
    target_link_options(${program} PRIVATE -Wl,--allow-multiple-definition)
  endforeach()
endfunction()
