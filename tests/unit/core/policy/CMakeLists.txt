# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/policy.
duet_test(policy_test LABEL unit
  SOURCES case_file.cpp dependence_test.cpp failure_test.cpp favoured_test.cpp forecast_test.cpp
          golden_test.cpp leaving_test.cpp monitors_test.cpp picture_test.cpp placement_test.cpp plan_test.cpp
          recovery_test.cpp rest_test.cpp starting_test.cpp steps_test.cpp trouble_test.cpp verdict_test.cpp
          assessment_test.cpp action_graph_test.cpp check_plan_test.cpp
          unfit_nodes_test.cpp check_state_test.cpp failback_test.cpp followed_instances_test.cpp
          start_retry_test.cpp address_runs_test.cpp
  DEPENDS plancheck policy)
target_compile_definitions(policy_test PRIVATE DUET_GOLDEN_POLICY="${PROJECT_SOURCE_DIR}/tests/golden/policy")
