# SPDX-License-Identifier: Apache-2.0
# core/model: configuration, shared state, plan and reasons.
duet_library(model LAYER 1
  SOURCES features.cpp finding.cpp fitness.cpp state_check.cpp
          network_need.cpp outage_record.cpp stateless.cpp
          config.cpp fence_cover.cpp maintenance.cpp option_tables.cpp options.cpp outcome_text.cpp properties.cpp
          score.cpp similar.cpp state.cpp text.cpp validate.cpp validate_graph.cpp validate_objects.cpp
          validate_values.cpp option_review.cpp alerts.cpp reason.cpp clone.cpp node_attributes.cpp rule.cpp
          validate_clones.cpp without_effect.cpp migration.cpp
          power_state.cpp service_check.cpp ties.cpp move.cpp node_health.cpp readiness.cpp temporary_stop.cpp
          reference_node.cpp stop_time.cpp covered_files.cpp known_agents.cpp meta_options.cpp dlm.cpp
          retry_options.cpp group_order.cpp public_phrases.cpp public_text.cpp operating_state.cpp own_address.cpp
  DEPENDS base)
