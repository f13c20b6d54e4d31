# SPDX-License-Identifier: Apache-2.0
# daemon/admind: pairs machines, sets clusters up, starts and stops them. The parts are a library, so that tests can use
# them.
configure_file(version.hpp.in "${PROJECT_BINARY_DIR}/generated/daemon/admind/version.hpp" @ONLY)
duet_library(admind_parts LAYER 7
  SOURCES agent_facts.cpp agent_secrets.cpp attempt_limit.cpp change_corosync.cpp changes.cpp job_board.cpp
          command_parts.cpp command_service.cpp commands.cpp connected_nodes.cpp control_nodes.cpp daemon.cpp
          duetd_questions.cpp examination.cpp exchange.cpp facts.cpp key_desk.cpp listening.cpp local_node.cpp
          lookup.cpp machine.cpp memory.cpp neighbours.cpp nodes.cpp options.cpp pair_hosts.cpp pairing_desk.cpp
          peer_service.cpp peer_supply.cpp set_up_cluster.cpp tls_introducer.cpp unit_facts.cpp corosync_transition.cpp
          newcomer.cpp ring_facts.cpp client_lists.cpp errand.cpp reboot_desk.cpp reboot_run.cpp roll_out.cpp
          secret_keeper.cpp
  DEPENDS agentapi base clock codec corosync follow ipc log loop message model net nodename process service setup tls
          health units
  LINKS Threads::Threads)
target_include_directories(duet_admind_parts PUBLIC "${PROJECT_BINARY_DIR}/generated")
duet_program(duet-admind DESTINATION sbin SOURCES main.cpp DEPENDS admind_parts log)
