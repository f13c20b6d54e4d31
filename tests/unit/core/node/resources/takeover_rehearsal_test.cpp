// SPDX-License-Identifier: Apache-2.0
// S26: what the idle node learns while all is well.
#include "core/policy/forecast.hpp"
#include "tests/unit/core/node/stateless_pair.hpp"

namespace duet::test {

TEST_CASE_METHOD(StatelessPair, "rehearsal: a takeover that would wait is a readiness fault", "[node][S26]") {
  become_stateless_pair();
  peer_answers(other);
  pass(45s);
  CHECK(health().empty());
  CHECK(node(other).questions.size() < 6);
  if (GENERATE(false, true)) {
    node(other).answerers.push_back(77);
  } else {
    node(other).hears = Hearing::unsent;
  }
  pass(25s);
  CHECK(says(Code::resource_not_ready, "a takeover without fencing would wait: what was heard"));
  const ClusterConfig& config = node(active).core->committed().config;
  ClusterState lost = state(active);
  REQUIRE_FALSE(lose_node(config, lost, active));
  CHECK(suppose_silence(config, lost, active).empty());
  peer_answers(other);
  pass(4s);
  CHECK(health().empty());
}

TEST_CASE_METHOD(StatelessPair, "rehearsal: silence is no fault, and readiness=false ends the questions",
                 "[node][S26]") {
  if (GENERATE(false, true)) {
    change({UpdateResource{"ip", {}, {{"readiness", "false"}}, {}}});
    node(other).hears = Hearing::unsent;
  }
  pass(45s);
  CHECK_FALSE(says(Code::resource_not_ready, ""));
}

}  // namespace duet::test
