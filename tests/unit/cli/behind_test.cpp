// SPDX-License-Identifier: Apache-2.0
// "Unchanged", said on a node that may not have the newest configuration.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

TEST_CASE("node, property: where this node may be behind the other, the daemon says what is unchanged", "[cli][node]") {
  const auto asks_daemon = [](const auto& arrange) {
    const auto asks = [&](const char* line) {
      FakeDaemon daemon;
      daemon.view = tutorial_view();
      arrange(daemon.view.state);
      CHECK(duet(daemon, line).code == 0);
      return !daemon.requests.empty();
    };
    const bool asked = asks("node unstandby");
    CHECK(asks("property unset maintenance-mode") == asked);
    CHECK(asks("resource clear hagroup") == asked);
    CHECK(asks("resource group add hagroup haproxy") == asked);
    return asked;
  };
  const auto without = [](NodeId node, bool solo) {
    return [=](ClusterState& state) {
      state.nodes[node].membership = Membership::absent;
      state.solo = solo;
    };
  };
  CHECK_FALSE(asks_daemon([](ClusterState&) {}));
  CHECK(asks_daemon([](ClusterState& state) { state.prepared.emplace(); }));
  CHECK(asks_daemon(without(server4, false)));
  CHECK_FALSE(asks_daemon(without(server4, true)));
  CHECK(asks_daemon(without(server1, true)));
}

TEST_CASE("trial: a command that repeats or needs a change on trial does not go back unseen", "[cli]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.view.committed.unconfirmed = Unconfirmed{{1, 7}, 5min, daemon.view.effective};
  REQUIRE(duet(daemon, "resource ungroup hagroup --confirm-within=5min").code == 0);
  REQUIRE(duet(daemon, "resource group add other VIP haproxy --confirm-within=5min").code == 0);
  const auto warns = Catch::Contains("commit 7 is not confirmed yet");
  CHECK_THAT(duet(daemon, "resource meta other priority=1").err, warns);
  CHECK_THAT(duet(daemon, "resource group add other haproxy").err, warns);
  CHECK_THAT(duet(daemon, "resource meta VIP priority=1").err, !warns);
  daemon.requests.clear();
  CHECK(duet(daemon, "node unstandby").code == 0);
  CHECK(daemon.requests.size() == 1);
}

}  // namespace duet::cli::test
