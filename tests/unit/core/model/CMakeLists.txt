# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/model.
duet_test(model_test LABEL unit
  SOURCES operating_state_test.cpp
          features_test.cpp finding_test.cpp fitness_test.cpp state_check_test.cpp
          config_test.cpp fence_cover_test.cpp maintenance_test.cpp option_tables_test.cpp options_test.cpp
          outcome_text_test.cpp properties_test.cpp score_test.cpp similar_test.cpp state_test.cpp text_test.cpp
          validate_test.cpp validate_graph_test.cpp validate_objects_test.cpp validate_values_test.cpp
          option_review_test.cpp
          alerts_test.cpp reason_test.cpp clone_test.cpp without_effect_test.cpp
          node_attributes_test.cpp rule_test.cpp validate_clones_test.cpp migration_test.cpp
          power_state_test.cpp corosync_crypto_test.cpp service_check_test.cpp
          ties_test.cpp stateless_test.cpp
          move_test.cpp node_health_test.cpp readiness_test.cpp temporary_stop_test.cpp known_agents_test.cpp
          dlm_test.cpp meta_options_test.cpp network_need_test.cpp retry_options_test.cpp group_order_test.cpp
          outage_record_test.cpp stop_time_test.cpp public_phrases_test.cpp public_text_test.cpp
          own_address_test.cpp covered_files_test.cpp reference_node_test.cpp
  DEPENDS model)
