// SPDX-License-Identifier: Apache-2.0
// The time that a fail-back waits.
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

TEST_CASE("failback timers: the whole delay passes each time that the preferred node returns", "[node]") {
  Serving pair;
  REQUIRE_FALSE(pair.edit(n1, {UpdateResource{GENERATE("hagroup", "haproxy"), {}, {{failback_delay_name, "20s"}}, {}},
                               SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", "0"}}},
                               AddLocation{{"home", "hagroup", pair.active, Score{50}}}})
                    .error);
  for (const Duration online : {22s, 15s, 15s, 22s}) {
    for (const char* standby : {"on", "off"}) {
      REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{pair.active}, {{"standby", standby}}}}).error);
      CHECK(pair.runs_on("haproxy") == pair.other);
    }
    pair.advance(online);
    CHECK(pair.runs_on("haproxy") == (online > 20s ? pair.active : pair.other));
  }
}

TEST_CASE("failback timers: a group without order returns once, while a member is slow to stop", "[node]") {
  Serving pair;
  const NodeId home = GENERATE(n1, n4);
  const NodeId away = home == n1 ? n4 : n1;
  REQUIRE_FALSE(
      pair.edit(n1, {UpdateResource{"hagroup", {}, {{"members-ordered", "false"}}, {}},
                     UpdateResource{"haproxy", {}, {{failback_delay_name, "5s"}}, {}},
                     SetAttributes{AttributeScope::resource_defaults, {{"resource-stickiness", "0"}}},
                     AddLocation{{"home", "hagroup", home, Score{50}}}, SetNodeAttributes{{home}, {{"standby", "on"}}}})
          .error);
  REQUIRE(pair.runs_on("haproxy") == away);
  int starts = 0;
  pair.spy = [&](const StreamMessage& message) {
    const auto* order = std::get_if<Order>(&message.body);
    starts += order != nullptr && order->resource == "haproxy" && order->action == Action::start ? 1 : 0;
  };
  pair.node(away).hanging.insert("VIP stop");
  REQUIRE_FALSE(pair.edit(n1, {SetNodeAttributes{{home}, {{"standby", "off"}}}}).error);
  pair.advance(8s);
  pair.node(away).hanging.clear();
  pair.let_go(away);
  pair.advance(8s);
  CHECK((pair.runs_on("VIP") == home && pair.runs_on("haproxy") == home));
  CHECK(starts == 1);
}

}  // namespace duet::test
