// SPDX-License-Identifier: Apache-2.0
// Alerts in a pair: a node's delivery problems show on both.
#include "core/base/limits.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("alert problems: both nodes show them, until they end or their node is gone", "[node]") {
  Serving pair;
  const auto warnings = [&](NodeId node) { return warning_texts(pair.node(node).core->view(pair.now, {})); };
  const std::vector<std::string> problems{"alert a fails"};
  pair.step(n1, AlertsReported{{vouched(problems.front())}});
  pair.advance(2s);
  CHECK(warnings(n1) == problems);
  CHECK(warnings(n4) == problems);
  CHECK(pair.node(n1).core->state_digest() == pair.node(n4).core->state_digest());
  SECTION("they end") {
    const auto generation = pair.node(n4).core->generation();
    pair.step(n1, AlertsReported{});
    pair.advance(2s);
    CHECK(pair.node(n4).core->generation() > generation);
  }
  SECTION("their node is gone") {
    pair.lose(n1);
  }
  CHECK(warnings(n4).empty());
}

TEST_CASE("alert problems: a heartbeat carries only a few", "[node][S22]") {
  Serving pair;
  pair.step(n1, AlertsReported{std::vector<Sentence>(10, "alert a fails")});
  pair.advance(2s);
  const auto warnings = warning_texts(pair.node(n4).core->view(pair.now, {}));
  REQUIRE(warnings.size() == limits::alert_problems);
  CHECK(warnings.back().starts_with("7 more alerts fail"));
}

TEST_CASE("alerts: they are committed on both nodes", "[node]") {
  Pair pair;
  pair.meet();
  CHECK_FALSE(pair.edit(n1, {SetAlert{{"a", "/x"}}}).error);
  CHECK(pair.node(n4).core->committed().config.alerts.size() == 1);
}
