# SPDX-License-Identifier: Apache-2.0
# core/policy: placement and plan, pure functions with reasons.
duet_library(policy LAYER 4
  SOURCES dependence.cpp failure.cpp favoured.cpp forecast.cpp leaving.cpp monitors.cpp picture.cpp placement.cpp
          plan.cpp recovery.cpp starting.cpp trouble.cpp verdict.cpp last_resort.cpp
          action_graph.cpp assessment.cpp colocation_filter.cpp edges.cpp group_placer.cpp node_chooser.cpp progress.cpp
          instances.cpp links.cpp phases.cpp promotion.cpp role_results.cpp migrations.cpp score_feedback.cpp
          deadlock.cpp address_runs.cpp takeover.cpp
          unfit_nodes.cpp check_state.cpp failback.cpp followed_instances.cpp start_retry.cpp
          score_cause.cpp rule_ban.cpp dlm_demand.cpp instance_restart.cpp missing_software.cpp hang_recovery.cpp
  DEPENDS agentapi model base)

# A release is optimised for size. A decision has a budget (1 ms for 100 resources), and would take more than twice as
# long.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  set_property(TARGET duet_policy duet_model APPEND PROPERTY COMPILE_OPTIONS -O2)
  set_property(TARGET duet_policy duet_model PROPERTY DISABLE_PRECOMPILE_HEADERS ON)  # they were made with -Os
endif()
