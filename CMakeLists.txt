# SPDX-License-Identifier: Apache-2.0
# Duet: top of the build. One static library per folder; each folder lists its own sources.
cmake_minimum_required(VERSION 4.4)
list(APPEND CMAKE_MODULE_PATH "${CMAKE_CURRENT_SOURCE_DIR}/cmake")
include(DuetDefaults)
include(DuetTools)
include(DuetVersion)
project(duet VERSION ${duet_version} LANGUAGES CXX)

include(CTest)
set(CMAKE_TEST_BUILD_DEPENDS ON)  # the targets test_prep/NAME, for `tools/test NAME`; only read in this folder
include(DuetLanguage)
include(DuetOptions)
include(DuetDependencies)
include(DuetPrecompiledHeaders)
include(DuetLibrary)
include(DuetOptimisedCopy)

# Lower layers first: duet_library() refuses a dependency that is not below its user.
add_subdirectory(core/base)
add_subdirectory(proto)
add_subdirectory(core/trace)
add_subdirectory(core/model)
add_subdirectory(core/xml)
add_subdirectory(core/agentapi)
add_subdirectory(core/message)
add_subdirectory(core/xvm)
add_subdirectory(core/fencehost)
add_subdirectory(core/keepalived)
add_subdirectory(core/codec)
add_subdirectory(core/setup)
add_subdirectory(core/policy)
add_subdirectory(core/fencing)
add_subdirectory(core/executor)
add_subdirectory(core/replica)
add_subdirectory(core/admin)
add_subdirectory(core/sbd)
add_subdirectory(core/health)
add_subdirectory(core/doctor)
add_subdirectory(core/state)
add_subdirectory(core/node)

set(CMAKE_UNITY_BUILD ON)  # from here on in every preset; see cmake/DuetOptions.cmake
add_subdirectory(platform)
add_subdirectory(status)
add_subdirectory(cli)  # Ninja keeps this order, and a long batch at the end would leave the other cores idle
add_subdirectory(daemon)
add_subdirectory(agents)
add_subdirectory(systemd)
add_subdirectory(docs/man)

install(DIRECTORY examples/haproxy-pair examples/postgresql-pair examples/drbd-pair examples/from-keepalived
                  examples/redis-pair examples/mariadb-pair examples/rabbitmq-pair examples/ansible
                  examples/production-pair examples/lvm-pair examples/gfs2-pair
        DESTINATION share/doc/duet/examples USE_SOURCE_PERMISSIONS)
install(SCRIPT cmake/InstallManual.cmake)  # after the examples, whose pages it rewrites

if(BUILD_TESTING)
  add_subdirectory(tests)
endif()
include(DuetEditors)  # when all targets are known
