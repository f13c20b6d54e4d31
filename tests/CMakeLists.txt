# SPDX-License-Identifier: Apache-2.0
# tests: mirrored under unit/, plus simulator, checkers, integration and architecture rules.
set(CMAKE_UNITY_BUILD OFF)  # but for the programs of duet_test(), and the simulator where the preset says so
add_subdirectory(plancheck)
add_subdirectory(unit)
add_subdirectory(releases)
add_subdirectory(bench)
add_subdirectory(checker)
add_subdirectory(sim)
add_subdirectory(tour)
add_subdirectory(integration)
add_subdirectory(fuzz)
add_subdirectory(arch)
add_subdirectory(docs)
add_subdirectory(tools)
add_subdirectory(formats)
