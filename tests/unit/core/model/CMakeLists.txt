# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/model.
duet_test(model_test LABEL unit
  SOURCES features_test.cpp reason_test.cpp score_test.cpp similar_test.cpp text_test.cpp
          config/alerts_test.cpp config/clone_test.cpp config/config_test.cpp config/corosync_crypto_test.cpp
          config/covered_files_test.cpp config/dlm_test.cpp config/fence_cover_test.cpp config/group_order_test.cpp
          config/known_agents_test.cpp config/network_need_test.cpp config/operating_state_test.cpp
          config/own_address_test.cpp config/power_state_test.cpp config/rule_test.cpp config/stateless_test.cpp
          config/temporary_stop_test.cpp config/ties_test.cpp
          config/scripts_test.cpp state/script_state_test.cpp
          options/maintenance_test.cpp options/meta_options_test.cpp options/node_health_test.cpp
          options/option_tables_test.cpp options/options_test.cpp options/properties_test.cpp
          options/retry_options_test.cpp options/service_check_test.cpp options/stop_time_test.cpp
          options/without_effect_test.cpp
          state/fitness_test.cpp state/migration_test.cpp state/move_test.cpp state/node_attributes_test.cpp
          state/readiness_test.cpp state/reference_node_test.cpp state/state_check_test.cpp state/state_test.cpp
          validation/option_review_test.cpp validation/validate_clones_test.cpp validation/validate_graph_test.cpp
          validation/validate_objects_test.cpp validation/validate_test.cpp validation/validate_values_test.cpp
          reports/finding_test.cpp reports/outage_record_test.cpp
          reports/move_record_test.cpp reports/outcome_text_test.cpp
          reports/public_phrases_test.cpp reports/public_text_test.cpp
  DEPENDS model)
