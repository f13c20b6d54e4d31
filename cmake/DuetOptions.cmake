# SPDX-License-Identifier: Apache-2.0
# Warnings, sanitizers and hardening that every target of ours is built with.
include(DuetProbes)

# Targets can share a precompiled header only if they agree in these options. CMAKE_POSITION_INDEPENDENT_CODE would
# give libraries -fPIC and programs -fPIE (all our libraries are static), and libqb adds -pthread to its users alone.
add_compile_options(-fPIE -pthread)

set(DUET_SANITIZE "" CACHE STRING "Sanitizers, as in -fsanitize=LIST; empty for none")
option(DUET_HARDEN "Hardening flags of a release (PIE, full RELRO, stack protector, control-flow protection)" ON)
option(DUET_WARNINGS_AS_ERRORS "For developers: more warnings, and each stops the build" OFF)

option(DUET_MUTANTS "Compile the seeded mutants in (for the simulator only; cannot be hardened or installed)" OFF)
if(DUET_MUTANTS)
  if(DUET_HARDEN)
    message(FATAL_ERROR "DUET_MUTANTS together with DUET_HARDEN: a product binary never holds mutants")
  endif()
  add_compile_definitions(DUET_MUTANTS)
  install(CODE "message(FATAL_ERROR \"a build with DUET_MUTANTS=ON is never installed\")")
endif()

# Compiles a dozen files of a folder at once: a third of the time of a build from nothing. Every preset does so for
# platform, daemon, agents, cli and the programs of duet_test(); one that sets CMAKE_UNITY_BUILD also for core, proto
# and the simulator, where in `dev` one file is changed at a time. So what is local to a file has a name of its own
# within its library or test program.
# `release` and `gate` are often built from nothing: there larger batches save another quarter.
set(CMAKE_UNITY_BUILD_BATCH_SIZE 12 CACHE STRING "Files that are compiled at once")
# Such a batch includes its files by their full paths. In __FILE__ they would bind the compiler cache to one checkout.
duet_accepted_flags(prefix_map "-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=")
add_compile_options(${prefix_map})

# GCC collects its garbage less often where memory allows: the same code in a tenth less time. DuetTools.cmake keeps
# this option out of the compiler cache's keys.
cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
math(EXPR mib_per_job "${memory_mib} / (${cores} + 2)")  # as many as Ninja starts
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND mib_per_job GREATER_EQUAL 2048)
  add_compile_options(--param=ggc-min-heapsize=786432)  # KiB
endif()

if(DUET_QUICK)
  add_link_options(-Wl,-z,relro,-z,now -Wl,--as-needed)  # so that the programs load the same libraries as a release
  set(CMAKE_CXX_ARCHIVE_FINISH "")  # ar has written the index already
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=lld DUET_HAS_LLD)
  if(DUET_HAS_LLD)
    add_link_options(-fuse-ld=lld)
  endif()
endif()

add_library(duet_warnings INTERFACE)
target_compile_options(duet_warnings INTERFACE -D_GLIBCXX_ASSERTIONS)
if(DUET_WARNINGS_AS_ERRORS)  # other builds are spared the time that these analyses take
  target_compile_options(duet_warnings INTERFACE
    -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wold-style-cast -Wnon-virtual-dtor -Wswitch-enum)
  # The macros of Catch2 and Google Benchmark use __COUNTER__.
  target_compile_options(duet_warnings INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-c2y-extensions>)
  # In a large batch, -Wshadow also reports the names of other files. Only GCC can leave those out.
  if(NOT CMAKE_UNITY_BUILD)
    target_compile_options(duet_warnings INTERFACE -Wshadow)
  elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(duet_warnings INTERFACE -Wshadow=local)
  endif()
  # The demo must not fail because a newer compiler has a new warning.
  if(NOT DUET_QUICK OR "${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^Clang 22\\.")
    target_compile_options(duet_warnings INTERFACE -Werror)
  endif()
endif()

add_library(duet_test_options INTERFACE)
# A test's own code runs once: half of its build would be optimisation. _FORTIFY_SOURCE needs optimisation.
target_compile_options(duet_test_options INTERFACE -O0 -U_FORTIFY_SOURCE)

if(DUET_SANITIZE)
  add_compile_options(-fsanitize=${DUET_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${DUET_SANITIZE})
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # GCC takes members of a std::variant for uninitialised once a sanitizer is on; other builds keep the warning.
    add_compile_options(-Wno-maybe-uninitialized)
  endif()
endif()

if(DUET_HARDEN)
  duet_accepted_flags(hardening -fstack-protector-strong -fstack-clash-protection -fcf-protection
    -mbranch-protection=standard -ftrivial-auto-var-init=zero)
  add_compile_options(-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 ${hardening})
  add_link_options(-pie -Wl,-z,relro,-z,now,-z,noexecstack -Wl,--as-needed)
endif()
