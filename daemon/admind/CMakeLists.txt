# SPDX-License-Identifier: Apache-2.0
# daemon/admind: pairs machines, sets clusters up, starts and stops them. The parts are a library, so that tests can use
# them.
configure_file(version.hpp.in "${PROJECT_BINARY_DIR}/generated/daemon/admind/version.hpp" @ONLY)
duet_library(admind_parts LAYER 7
  SOURCES client_lists.cpp command_parts.cpp commands.cpp daemon.cpp options.cpp
          common/errand.cpp common/machine.cpp common/memory.cpp common/nodes.cpp common/secret_keeper.cpp
          transport/command_service.cpp transport/connected_nodes.cpp transport/exchange.cpp transport/listening.cpp
          transport/local_node.cpp transport/lookup.cpp transport/peer_service.cpp
          pairing/attempt_limit.cpp pairing/key_desk.cpp pairing/pair_hosts.cpp pairing/pairing_desk.cpp
          pairing/tls_introducer.cpp
          facts/agent_facts.cpp facts/duetd_questions.cpp facts/examination.cpp facts/facts.cpp facts/neighbours.cpp
          facts/ring_facts.cpp facts/unit_facts.cpp
          setup/agent_secrets.cpp setup/change_corosync.cpp setup/changes.cpp setup/control_nodes.cpp
          setup/corosync_transition.cpp setup/newcomer.cpp setup/peer_supply.cpp setup/set_up_cluster.cpp
          jobs/catch_up.cpp jobs/job_board.cpp jobs/reboot_desk.cpp jobs/reboot_run.cpp jobs/roll_out.cpp
  DEPENDS agentapi base clock codec corosync follow ipc log loop message model net nodename process service setup tls
          health listed units
  LINKS Threads::Threads)
target_include_directories(duet_admind_parts PUBLIC "${PROJECT_BINARY_DIR}/generated")
duet_program(duet-admind DESTINATION sbin SOURCES main.cpp DEPENDS admind_parts log)
