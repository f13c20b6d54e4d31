# SPDX-License-Identifier: Apache-2.0
# core/model: configuration, shared state, plan and reasons.
duet_library(model LAYER 1
  SOURCES features.cpp reason.cpp score.cpp similar.cpp text.cpp
          config/alerts.cpp config/clone.cpp config/config.cpp config/covered_files.cpp config/dlm.cpp
          config/fence_cover.cpp config/group_order.cpp config/known_agents.cpp config/network_need.cpp
          config/operating_state.cpp config/own_address.cpp config/power_state.cpp config/rule.cpp config/stateless.cpp
          config/scripts.cpp config/temporary_stop.cpp config/ties.cpp
          options/maintenance.cpp options/meta_options.cpp options/node_health.cpp options/option_tables.cpp
          options/options.cpp options/properties.cpp options/retry_options.cpp options/service_check.cpp
          options/stop_time.cpp options/without_effect.cpp
          state/fitness.cpp state/migration.cpp state/move.cpp state/node_attributes.cpp state/readiness.cpp
          state/reference_node.cpp state/script_state.cpp state/state.cpp state/state_check.cpp
          validation/option_review.cpp validation/validate.cpp validation/validate_clones.cpp
          validation/validate_graph.cpp validation/validate_objects.cpp validation/validate_values.cpp
          reports/move_record.cpp
          reports/finding.cpp reports/outage_record.cpp reports/outcome_text.cpp reports/public_phrases.cpp
          reports/public_text.cpp
  DEPENDS base)
