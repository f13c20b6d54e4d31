# SPDX-License-Identifier: Apache-2.0
# Unit tests of duet-admind: everything but its sockets, on two machines with fake executors. The whole is tested in
# tests/integration/admind.
duet_test(admind_test LABEL unit
  SOURCES agent_facts_test.cpp attempt_limit_test.cpp changes_test.cpp commands_test.cpp duetd_questions_test.cpp
          examination_test.cpp exchange_test.cpp facts_test.cpp listening_test.cpp lookup_test.cpp memory_test.cpp
          options_test.cpp pair_hosts_test.cpp pair_of_nodes.cpp set_up_cluster_test.cpp unit_facts_test.cpp
          roll_out_test.cpp job_board_test.cpp
  DEPENDS admind_parts execd)
