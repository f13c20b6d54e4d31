# SPDX-License-Identifier: Apache-2.0
# tests/checker: invariants over the trace; used by the simulator and by the lab.
set(checker_sources account.cpp service_truth.cpp
    activity.cpp bounded.cpp commit.cpp constraints.cpp fencing.cpp keys.cpp lab_trace.cpp ledger.cpp
    liveness.cpp loop.cpp model.cpp operations.cpp policy.cpp promises.cpp refusals.cpp rest.cpp standing.cpp suite.cpp
    timely.cpp causes.cpp winner.cpp stateless.cpp)
duet_library(checker LAYER 8 SOURCES ${checker_sources} DEPENDS trace base LINKS nlohmann_json::nlohmann_json)
set_property(TARGET duet_checker PROPERTY UNITY_BUILD "$CACHE{CMAKE_UNITY_BUILD}")
# A checker reads the few kinds of events that concern it: a new kind need not break it. The option is a target,
# because it must follow those of duet_warnings, and because an option of a single file ends its batch.
add_library(duet_partial_switches INTERFACE)
target_compile_options(duet_partial_switches INTERFACE -Wno-switch-enum)
target_link_libraries(duet_checker PRIVATE duet_partial_switches)

duet_program(duet-check SOURCES duet_check.cpp DEPENDS checker)

set(test_sources account_test.cpp
    activity_test.cpp commit_test.cpp fencing_test.cpp keys_test.cpp lab_trace_test.cpp liveness_test.cpp
    operations_test.cpp constraints_test.cpp ledger_test.cpp policy_test.cpp promises_test.cpp refusals_test.cpp
    bounded_test.cpp standing_test.cpp timely_test.cpp trace_script.cpp causes_test.cpp fencing_exemptions_test.cpp
    stateless_test.cpp)
duet_test(checker_test LABEL unit SOURCES ${test_sources} DEPENDS checker)
