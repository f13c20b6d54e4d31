# SPDX-License-Identifier: Apache-2.0
# Unit tests of daemon/execd; what needs processes is in tests/integration/execd.
duet_test(execd_unit_test LABEL unit 
  SOURCES agent_log_test.cpp boot_test.cpp cluster_control_test.cpp drill_faults_test.cpp fake_systemd.cpp
          file_check_test.cpp node_files_test.cpp notice_key_test.cpp outcome_test.cpp rejoin_test.cpp
          run_trace_test.cpp service_test_test.cpp unit_operation_test.cpp watches_test.cpp service_checks_test.cpp
          network_returns_test.cpp reloads_test.cpp sbd_test.cpp readiness_test.cpp
          compared_files_test.cpp readiness_list_test.cpp
          resource_survey_test.cpp hang_watch_test.cpp kernel_probe_test.cpp key_privacy_test.cpp
          unit_gate_test.cpp tickler_test.cpp planned_moves_test.cpp scripts_test.cpp keepalived_setup_test.cpp
  DEPENDS execd loop units message base service_check LINKS PkgConfig::SYSTEMD)
set_source_files_properties(scripts_test.cpp PROPERTIES COMPILE_DEFINITIONS
  "DUET_SERVICE_CHECK=\"$<TARGET_FILE:duet-service-check>\";DUET_NOTIFY=\"$<TARGET_FILE:duet-notify>\"")
add_dependencies(execd_unit_test duet-notify duet-service-check)
