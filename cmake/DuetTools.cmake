# SPDX-License-Identifier: Apache-2.0
# Tools that make a build faster, and that a machine may lack. Included before project(), which fixes the compiler.
option(DUET_QUICK "Build as quickly as possible, for the demo and the tests: with Clang and lld where installed" OFF)
if(DUET_QUICK AND NOT DEFINED CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
  find_program(clang clang++-22 NO_CACHE)
  if(clang)
    set(CMAKE_CXX_COMPILER "${clang}" CACHE FILEPATH "The C++ compiler")
  endif()
endif()

option(DUET_COMPILER_CACHE "Compile through ccache where it is installed" OFF)
if(DUET_COMPILER_CACHE)
  # Huge pages for the compiler's heap, because page faults are expensive in a virtual machine.
  set(CMAKE_CXX_COMPILER_LAUNCHER env GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864)
  find_program(ccache ccache NO_CACHE)
  # The quick build's precompiled headers are large and name files of one checkout. The cache would hash them for
  # each batch, and no other checkout could use the results.
  if(ccache AND NOT DUET_QUICK)
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER
      "CCACHE_BASEDIR=${CMAKE_SOURCE_DIR}" CCACHE_NOHASHDIR=1 "CCACHE_IGNOREOPTIONS=--param=ggc-*"
      CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime "${ccache}")
  endif()
endif()
