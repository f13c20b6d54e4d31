# SPDX-License-Identifier: Apache-2.0
# Unit tests of cli.
duet_test(cli_test LABEL unit
  SOURCES access_test.cpp behind_test.cpp cluster_test.cpp commands_test.cpp connection_test.cpp crash_test_test.cpp
          debug_test.cpp device_trial_test.cpp doctor_test.cpp events_test.cpp file_test.cpp fixture.cpp furnished.cpp
          golden_test.cpp http_probe_test.cpp key_test.cpp last_move_test.cpp machine_check_test.cpp manual_test.cpp
          message_ids_test.cpp messages_test.cpp moves_test.cpp outage_test.cpp pairing_test.cpp parse_test.cpp
          parts_test.cpp placement_test.cpp report_test.cpp safe_test.cpp schema.cpp schema_test.cpp setup_test.cpp
          option_effects_test.cpp nothing_lost_test.cpp
          stream_test.cpp synopsis_test.cpp views.cpp wait_test.cpp whole_config_test.cpp why_test.cpp
          clones_test.cpp cib_test.cpp cib_commands_test.cpp versions_test.cpp advice_test.cpp pcs_words_test.cpp
          reasons_test.cpp advised_commands_test.cpp
          agent_values_test.cpp change_review_test.cpp duplicates_test.cpp known_config_test.cpp
          json_input_test.cpp object_checks_test.cpp deleting_test.cpp watch_test.cpp alert_test.cpp
          sbd_test.cpp health_promise_test.cpp scripts_test.cpp panic_device_test.cpp replace_keepalived_test.cpp
          node_reboot_test.cpp init_again_test.cpp check_trial_test.cpp rollout_test.cpp covered_files_test.cpp
          edit_guard_test.cpp outage_rule_test.cpp preview_test.cpp slips_test.cpp backup_test.cpp guard_test.cpp
          command_file_test.cpp others_work_test.cpp look_alikes_test.cpp keepalived_import_test.cpp
          kept_file_test.cpp help_test.cpp
  DEPENDS cli admind_parts admin process xvm
  LINKS nlohmann_json::nlohmann_json)
target_compile_definitions(cli_test PRIVATE
  DUET_GOLDEN_CLI="${PROJECT_SOURCE_DIR}/tests/golden/cli" DUET_SCHEMAS="${PROJECT_SOURCE_DIR}/docs/schema"
  DUET_MANUAL="${PROJECT_SOURCE_DIR}/docs/man" DUET_SOURCES="${PROJECT_SOURCE_DIR}")
# The page of all options is made by the build.
set_source_files_properties(manual_test.cpp PROPERTIES
  COMPILE_DEFINITIONS DUET_OPTIONS_PAGE="${PROJECT_BINARY_DIR}/docs/man/duet-options.7.scd")
set_source_files_properties(http_probe_test.cpp PROPERTIES
  COMPILE_DEFINITIONS DUET_SERVICE_CHECK="$<TARGET_FILE:duet-service-check>")
add_dependencies(cli_test duet_man duet-service-check)
