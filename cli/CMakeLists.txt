# SPDX-License-Identifier: Apache-2.0
# cli: the program duet. One library for all of it but main(), so that tests can call commands without a daemon.
duet_library(cli LAYER 7
  SOURCES
    agents/by_hand.cpp agents/catalog.cpp agents/values.cpp commands/administer.cpp commands/agent_check.cpp
    commands/agent_show.cpp commands/arguments.cpp commands/change.cpp commands/cluster.cpp commands/cluster_node.cpp
    commands/cluster_setup.cpp commands/config.cpp commands/constraint.cpp commands/constraint_show.cpp
    commands/corosync.cpp commands/corosync_change.cpp commands/crash_test.cpp commands/debug.cpp
    commands/declared.cpp commands/defaults.cpp commands/deleting.cpp commands/device_trial.cpp commands/doctor.cpp
    commands/drill_checks.cpp commands/drill_watch.cpp commands/events.cpp commands/explain.cpp commands/general.cpp
    commands/group.cpp commands/init.cpp commands/lookup.cpp commands/machine_check.cpp commands/moment.cpp
    commands/node.cpp commands/outlook.cpp commands/pairing.cpp commands/property.cpp commands/quorum.cpp
    commands/relocate.cpp commands/report.cpp commands/resource_change.cpp commands/resource_create.cpp
    commands/resource_show.cpp commands/run.cpp commands/setup_words.cpp commands/show.cpp commands/simulate.cpp
    commands/status.cpp commands/status_one.cpp commands/stonith.cpp commands/stonith_fence.cpp
    commands/stonith_key.cpp commands/stonith_test.cpp commands/suppose.cpp commands/table.cpp
    commands/table_agents.cpp commands/table_cluster.cpp commands/table_constraint.cpp commands/table_general.cpp
    commands/table_node.cpp commands/table_placement.cpp commands/table_resource.cpp commands/table_status.cpp
    commands/table_stonith.cpp commands/topics.cpp commands/uidgid.cpp commands/utilization.cpp commands/wait.cpp
    commands/change_review.cpp commands/duplicates.cpp commands/known_config.cpp commands/object_checks.cpp
    commands/whole_config.cpp grammar/help.cpp grammar/options.cpp grammar/parse.cpp grammar/words.cpp
    render/agent_json.cpp render/cib_xml.cpp render/config_commands.cpp render/config_json.cpp render/config_text.cpp
    render/constraint_json.cpp render/constraint_text.cpp render/corosync_text.cpp render/difference.cpp
    render/doctor_text.cpp render/drill.cpp render/drill_picture.cpp render/history_json.cpp
    render/last_move.cpp render/outage.cpp render/plan_text.cpp render/quorum_text.cpp
    render/result_json.cpp render/scrub.cpp render/setup_json.cpp render/simple_json.cpp render/simulation.cpp
    render/status_xml.cpp
    render/xml_writer.cpp shell/access_files.cpp shell/archive.cpp shell/config_json_reader.cpp
    shell/connection.cpp shell/failure.cpp shell/failure_json.cpp shell/file_connection.cpp shell/files.cpp
    shell/http_probe.cpp shell/interrupt.cpp shell/kept_drills.cpp shell/remote_connection.cpp shell/key_file.cpp
    shell/secret_parameters.cpp shell/setup_connection.cpp shell/shell.cpp shell/stream.cpp shell/subprocess.cpp
    shell/json_input.cpp commands/watch.cpp shell/screen.cpp
    commands/alert.cpp commands/alert_check.cpp commands/table_alert.cpp render/alert_text.cpp
    commands/clone.cpp commands/constraint_rule.cpp commands/constraint_set.cpp
    cib/cib.cpp cib/constraints.cpp cib/defaults.cpp cib/history.cpp cib/locations.cpp cib/properties.cpp
    cib/reading.cpp cib/resources.cpp cib/status.cpp cib/xml_tree.cpp commands/import.cpp commands/other_names.cpp
    commands/resource_sets.cpp render/import_json.cpp
    commands/removal.cpp commands/set_gaps.cpp commands/temporary_stop.cpp
    commands/hand_back.cpp commands/pacemaker.cpp commands/take_over.cpp cib/digests.cpp
  DEPENDS base model message agentapi agentmeta codec policy admin fencing setup doctor clock ipc keyfile process xvm
          status
          follow
  LINKS fmt::fmt nlohmann_json::nlohmann_json PkgConfig::XML2)
target_compile_definitions(duet_cli PRIVATE DUET_VERSION="${PROJECT_VERSION}")
# Its alias Json is another type than that of the files in render/, so it cannot share a batch with them.
set_source_files_properties(shell/config_json_reader.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# Shells get their completion as a file, and from `duet completion`.
file(READ completion/duet.bash DUET_COMPLETION_BASH)
file(READ completion/_duet DUET_COMPLETION_ZSH)
configure_file(completion/scripts.hpp.in "${PROJECT_BINARY_DIR}/generated/cli/completion/scripts.hpp" @ONLY)
target_include_directories(duet_cli PRIVATE "${PROJECT_BINARY_DIR}/generated")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS completion/duet.bash completion/_duet)
install(FILES completion/duet.bash DESTINATION share/bash-completion/completions RENAME duet)
install(FILES completion/_duet DESTINATION share/zsh/vendor-completions)

# The digest of the fence key from the archive, as in agents/fence_xvm: loading libcrypto for each command takes longer
# than most commands.
duet_program(duet DESTINATION bin SOURCES main.cpp DEPENDS cli xvm LINKS ${DUET_CRYPTO_ARCHIVE})
target_link_options(duet PRIVATE -Wl,--as-needed,--gc-sections)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs/schema/" DESTINATION share/duet/schema)
