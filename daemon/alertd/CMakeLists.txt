# SPDX-License-Identifier: Apache-2.0
# daemon/alertd: delivers alerts. The parts are a library, so that tests can use them.
duet_library(alertd LAYER 7
  SOURCES agent_environment.cpp child_run.cpp delivery.cpp notification.cpp outbox.cpp program.cpp runner.cpp
          earlier_state.cpp saved_state.cpp service.cpp tracker.cpp webhook_body.cpp
  DEPENDS agentapi base clock codec follow ipc log loop message model process service status
  LINKS nlohmann_json::nlohmann_json)
add_compile_definitions(DUET_VERSION="${PROJECT_VERSION}")

duet_program(duet-alertd DESTINATION sbin SOURCES main.cpp DEPENDS alertd)
duet_program(duet-alert-runner DESTINATION libexec/duet SOURCES runner_main.cpp DEPENDS alertd)
duet_program(duet-alert-config DESTINATION libexec/duet SOURCES config_main.cpp DEPENDS alertd)
duet_program(duet-webhook DESTINATION libexec/duet SOURCES webhook_main.cpp
  DEPENDS agentapi base LINKS PkgConfig::CURL)
install(PROGRAMS crm_attribute DESTINATION libexec/duet/alert-bin)
