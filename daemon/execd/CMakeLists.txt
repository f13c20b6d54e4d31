# SPDX-License-Identifier: Apache-2.0
# daemon/execd: runs agents and units.

# A library, so that its parts can be tested; only programs and tests may use it.
duet_library(execd LAYER 7
  SOURCES corosync_keeper.cpp fitness_watch.cpp own_space.cpp
          agent_command.cpp agent_log.cpp boot.cpp cluster_control.cpp drill_faults.cpp file_check.cpp last_starts.cpp
          machine_service.cpp node_files.cpp notice_key.cpp operations.cpp password_check.cpp places.cpp
          process_watch.cpp run_trace.cpp service.cpp service_test.cpp supervised.cpp transient.cpp unit_operation.cpp
          unit_family.cpp watches.cpp checker.cpp lost_carriers.cpp service_checks.cpp stray_units.cpp
          network_returns.cpp reloads.cpp stray_addresses.cpp
          address_survey.cpp kernel_probe.cpp
          sbd_calls.cpp sbd_disk_reader.cpp sbd_process.cpp sbd_reliance.cpp sbd_setup.cpp sbd_watch.cpp
          readiness/examination.cpp readiness/list.cpp readiness/software.cpp readiness/storage.cpp readiness/watch.cpp
          paused_triggers.cpp unit_stop.cpp
          readiness/dlm.cpp readiness/volume_group.cpp readiness/confinement.cpp readiness/unit_process.cpp
          readiness/verdict.cpp
          descriptor_wait.cpp late_exit.cpp readiness/unit_needs.cpp machine_reboot.cpp own_report.cpp tickler.cpp
          rollout/file_steps.cpp rollout/file_swap.cpp rollout/managed_users.cpp rollout/rollouts.cpp
          rollout/key_pairs.cpp rollout/load_evidence.cpp
          rollout/haproxy_binds.cpp
  DEPENDS agentapi base clock codec ipc keyfile log loop message model net process sbd service setup trace units xvm
  LINKS fmt::fmt OpenSSL::Crypto)

duet_program(duet-execd DESTINATION sbin SOURCES main.cpp DEPENDS execd log loop service)

# One duet-run exists for each running agent: no library is loaded, nothing is shared with the rest of the tree.
add_executable(duet-run duet_run.cpp)
target_include_directories(duet-run PRIVATE "${PROJECT_SOURCE_DIR}")
target_link_libraries(duet-run PRIVATE duet_warnings)
target_compile_options(duet-run PRIVATE -fno-exceptions -fno-rtti)
if(NOT DUET_SANITIZE)
  target_link_options(duet-run PRIVATE -static-pie)
endif()
duet_install_program(duet-run libexec/duet)

# The only program that loads libpam; see its own words.
duet_program(duet-checkpw DESTINATION libexec/duet SOURCES duet_checkpw.cpp LINKS ${DUET_PAM})
