# SPDX-License-Identifier: Apache-2.0
# C++23 with the standard library of GCC 16, whichever compiler reads it.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # Duet has none, and CMake does not batch the files that it scans

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")  # by itself it takes the library of the distribution's GCC
  execute_process(COMMAND g++ -print-file-name= OUTPUT_VARIABLE gcc_folder OUTPUT_STRIP_TRAILING_WHITESPACE
    COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH "${gcc_folder}" gcc_folder)
  string(APPEND CMAKE_CXX_FLAGS " --gcc-install-dir=${gcc_folder}")
endif()

include(CheckSourceCompiles)
check_source_compiles(CXX "#include <version>\nstatic_assert(_GLIBCXX_RELEASE >= 16);\nint main() {}" DUET_HAS_GCC_16)
if(NOT DUET_HAS_GCC_16)
  unset(DUET_HAS_GCC_16 CACHE)  # so that the next run asks again
  message(FATAL_ERROR
    "Duet needs GCC 16 or later, but ${CMAKE_CXX_COMPILER} has another C++ library. Put c++ and g++ of GCC 16 first on "
    "the PATH, and configure with --fresh. If this machine has no GCC 16, tools/toolchain installs one.")
endif()

# The nodes have their distribution's C++ library, which is older. libgcc stays shared: exceptions pass through the
# distribution's libraries, and that works only with one unwinder.
add_link_options(-static-libstdc++)
# libgcc's arithmetic comes from its archive, which has no unwinder. std::format converts 16-bit floats, which the
# libgcc of Debian 12 cannot.
string(APPEND CMAKE_CXX_STANDARD_LIBRARIES " -lgcc")
# Those libraries bring the older C++ library with them. They must still use the program's new and delete, or they would
# miss its handler for a lack of memory, and the simulator's allocator.
add_link_options("LINKER:--export-dynamic-symbol=_Zn[wa]*,--export-dynamic-symbol=_Zd[la]*")
