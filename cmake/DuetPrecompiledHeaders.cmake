# SPDX-License-Identifier: Apache-2.0
# Two precompiled headers that all targets share: one for libraries, one for test programs. They hold foreign headers
# only, so that no edit of the tree rebuilds them. A build without a preset has none, and finds a missing #include.
option(DUET_PRECOMPILED_HEADERS "Precompile the standard library, fmt and Catch2" OFF)

# duet_use_precompiled_header(TARGET libraries|tests)
function(duet_use_precompiled_header target kind)
  if(DUET_PRECOMPILED_HEADERS)
    target_precompile_headers(${target} REUSE_FROM duet_pch_${kind})
  endif()
endfunction()

# A compiler accepts a precompiled header only with the options that it was made with.
function(duet_make_precompiled_header kind)
  set(source "${PROJECT_BINARY_DIR}/pch_${kind}.cpp")
  file(CONFIGURE OUTPUT "${source}" CONTENT "")
  add_library(duet_pch_${kind} OBJECT EXCLUDE_FROM_ALL "${source}")
  set_property(TARGET duet_pch_${kind} PROPERTY UNITY_BUILD OFF)
  target_link_libraries(duet_pch_${kind} PRIVATE duet_warnings fmt::fmt tl::expected)
  target_precompile_headers(duet_pch_${kind} PRIVATE
    <algorithm> <array> <charconv> <chrono> <deque> <functional> <map> <memory> <optional> <set> <span> <string>
    <string_view> <variant> <vector> <fmt/format.h> <tl/expected.hpp> ${ARGN})
endfunction()

if(DUET_PRECOMPILED_HEADERS)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    add_compile_options("SHELL:-Xclang -fno-pch-timestamp")  # the compiler cache restores files with a new time
  endif()
  duet_make_precompiled_header(libraries)
  if(BUILD_TESTING)
    duet_make_precompiled_header(tests <filesystem> <fstream> <sstream> <thread> [["tests/catch.hpp"]])
    target_include_directories(duet_pch_tests PRIVATE "${PROJECT_SOURCE_DIR}")
    target_link_libraries(duet_pch_tests PRIVATE duet_test_options)
  endif()
endif()
