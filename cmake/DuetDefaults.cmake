# SPDX-License-Identifier: Apache-2.0
# Without a preset and without options, CMake builds what is shipped. Included before project(), which would fill in
# CMake's own defaults.
set(CMAKE_BUILD_TYPE Release CACHE STRING "Release or Debug")
set(CMAKE_CXX_FLAGS_RELEASE "-Os -DNDEBUG" CACHE STRING "Compiler flags of the build type Release")
option(BUILD_TESTING "Build the tests; they need Catch2, CLI11 and Google Benchmark" OFF)
option(CMAKE_UNITY_BUILD "Compile the files of core and proto in batches, too" ON)

set(CMAKE_INSTALL_PREFIX /usr CACHE PATH "Must be /usr; DESTDIR installs below another folder")
if(NOT CMAKE_INSTALL_PREFIX MATCHES "^/usr/?$")
  message(FATAL_ERROR
    "CMAKE_INSTALL_PREFIX is '${CMAKE_INSTALL_PREFIX}', but Duet's units and programs look for each other below /usr. "
    "Configure with -DCMAKE_INSTALL_PREFIX=/usr. To install below another folder, set DESTDIR for `cmake --install`.")
endif()
