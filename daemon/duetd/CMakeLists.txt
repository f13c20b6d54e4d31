# SPDX-License-Identifier: Apache-2.0
# daemon/duetd: drives NodeCore. The parts are a library, so that tests can use them.
configure_file(version.hpp.in "${PROJECT_BINARY_DIR}/generated/daemon/duetd/version.hpp" @ONLY)
duet_library(duetd_parts LAYER 11
  SOURCES cluster_check.cpp daemon.cpp driver.cpp end_limit.cpp ipc_service.cpp notice_listener.cpp
          options.cpp reader_view.cpp stored_view.cpp tracer.cpp alert_watch.cpp disk_watch.cpp
          crash_loop.cpp farewell_question.cpp own_network.cpp
  DEPENDS admin agentapi base clock codec corosync fencing ipc log loop message model net node process replica
          nodename service setup store trace units xvm
  LINKS PkgConfig::SYSTEMD)
target_include_directories(duet_duetd_parts PUBLIC "${PROJECT_BINARY_DIR}/generated")
duet_program(duetd DESTINATION sbin SOURCES main.cpp DEPENDS duetd_parts log)
duet_program(duet-unit-hook DESTINATION libexec/duet SOURCES unit_hook.cpp DEPENDS base loop units)
