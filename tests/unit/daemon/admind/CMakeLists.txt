# SPDX-License-Identifier: Apache-2.0
# Unit tests of duet-admind: everything but its sockets, on two machines with fake executors. The whole is tested in
# tests/integration/admind.
duet_test(admind_test LABEL unit
  SOURCES commands_test.cpp options_test.cpp pair_of_nodes.cpp
          common/memory_test.cpp
          transport/exchange_test.cpp transport/listening_test.cpp transport/lookup_test.cpp
          pairing/attempt_limit_test.cpp pairing/pair_hosts_test.cpp
          facts/agent_facts_test.cpp facts/duetd_questions_test.cpp facts/examination_test.cpp facts/facts_test.cpp
          facts/unit_facts_test.cpp
          setup/changes_test.cpp setup/set_up_cluster_test.cpp
          jobs/catch_up_test.cpp jobs/job_board_test.cpp jobs/roll_out_test.cpp
  DEPENDS admind_parts execd)
