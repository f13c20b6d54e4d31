# SPDX-License-Identifier: Apache-2.0
# Precompiled headers that targets share: one kind for libraries, one for test programs. A build without a preset has
# none, and finds a missing #include.
#
# Without optimisation, much of the time goes to the same templates in every batch. So the quick build adds the headers
# of cmake/precompiled, and Clang compiles all inline functions and templates of a precompiled header once, into a
# library. Other builds precompile only foreign headers, so that no edit of the tree rebuilds them.
option(DUET_PRECOMPILED_HEADERS "Precompile the standard library and Catch2" OFF)

set(duet_shares_code OFF)
if(DUET_PRECOMPILED_HEADERS AND DUET_QUICK AND DUET_HAS_LLD AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(duet_shares_code ON)
  # That library calls others that a program may not link. lld ignores such calls in the code that it drops.
  add_compile_options(-ffunction-sections -fdata-sections)
  add_link_options(-Wl,--gc-sections)
endif()

# duet_use_precompiled_header(TARGET libraries|tests): call it when the target has its dependencies.
function(duet_use_precompiled_header target kind)
  if(duet_shares_code)
    # Reading the larger header costs a second or two, which only the users of the messages get back.
    get_property(links TARGET ${target} PROPERTY LINK_LIBRARIES)
    get_property(users GLOBAL PROPERTY DUET_USERS_OF_MESSAGES)
    foreach(user IN LISTS users ITEMS duet_message)
      if(user IN_LIST links)
        set_property(GLOBAL APPEND PROPERTY DUET_USERS_OF_MESSAGES ${target})
        string(APPEND kind _messages)
        break()
      endif()
    endforeach()
    target_link_libraries(${target} PRIVATE duet_pch_${kind})
  endif()
  if(DUET_PRECOMPILED_HEADERS)
    target_precompile_headers(${target} REUSE_FROM duet_pch_${kind})
  endif()
endfunction()

# duet_make_precompiled_header(KIND [HEADERS ...] [OPTIONS target] [SHARED header of cmake/precompiled])
# A compiler accepts a precompiled header only with the options that it was made with.
function(duet_make_precompiled_header kind)
  cmake_parse_arguments(ARG "" "OPTIONS;SHARED" "HEADERS" ${ARGN})
  set(target duet_pch_${kind})
  set(source "${PROJECT_BINARY_DIR}/pch_${kind}.cpp")
  file(CONFIGURE OUTPUT "${source}" CONTENT "")
  add_library(${target} STATIC EXCLUDE_FROM_ALL "${source}")
  set_property(TARGET ${target} PROPERTY UNITY_BUILD OFF)
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_link_libraries(${target} PRIVATE duet_warnings ${ARG_OPTIONS})
  target_precompile_headers(${target} PRIVATE
    <algorithm> <array> <charconv> <chrono> <deque> <expected> <format> <functional> <map> <memory> <optional> <set>
    <span> <string> <string_view> <variant> <vector> ${ARG_HEADERS})
  if(duet_shares_code AND ARG_SHARED)
    target_precompile_headers(${target} PRIVATE "\"cmake/precompiled/${ARG_SHARED}\"")
    target_compile_options(${target} PRIVATE -fpch-codegen)
    set_source_files_properties("${source}" PROPERTIES COMPILE_OPTIONS "-Xclang;-building-pch-with-obj")
  endif()
endfunction()

if(DUET_PRECOMPILED_HEADERS)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    add_compile_options("SHELL:-Xclang -fno-pch-timestamp")  # the compiler cache restores files with a new time
  endif()
  set(for_tests HEADERS <filesystem> <fstream> <sstream> <thread> [["tests/catch.hpp"]] OPTIONS duet_test_options)
  duet_make_precompiled_header(libraries SHARED common.hpp)
  duet_make_precompiled_header(tests SHARED common.hpp ${for_tests})
  if(duet_shares_code)
    duet_make_precompiled_header(libraries_messages SHARED messages.hpp)
    duet_make_precompiled_header(tests_messages SHARED messages.hpp ${for_tests})
  endif()
endif()
