// SPDX-License-Identifier: Apache-2.0
// When a ban for missing software ends by itself.
#include "tests/unit/core/node/database.hpp"

namespace duet::test {

namespace {

/// "shop" runs on n1.
struct ShopPair : Fenced {
  explicit ShopPair(std::optional<OnFail> on_failed_start = {}) {
    Primitive shop = primitive("shop");
    shop.operations.push_back({.action = "start", .timeout = {}, .on_fail = on_failed_start, .extra = {}});
    change({CreateResource{shop, std::nullopt}});
    REQUIRE(runs_on("shop") == n1);
  }
  /// -1: the agent itself is missing.
  void remove_software(NodeId id, int code) {
    for (const char* call : {"shop probe", "shop start", "shop monitor", "shop stop"})
      node(id).always_exit[call] = code;
  }
  void probe_again() {
    REQUIRE_FALSE(act(n1, CleanupResource{std::nullopt, std::nullopt, true, false}).error);
    advance(1s);
  }
  void prefer_n4() { change({AddLocation{{"wish", "shop", n4, Score::infinity()}}}); }
  const ResourceOnNode& on(NodeId id) { return *state(n1).find("shop", id); }
};

}  // namespace

TEST_CASE("software probes: a node takes over once its software is installed", "[node]") {
  ShopPair pair;
  pair.remove_software(n4, GENERATE(-1, 2, 5));
  pair.probe_again();
  pair.forget_operations();
  pair.advance(40s);
  REQUIRE(pair.on(n4).unavailable);
  CHECK(pair.node(n4).operations.empty());
  pair.node(n4).always_exit.clear();
  pair.advance(16s);
  CHECK_FALSE(pair.on(n4).unavailable);
  CHECK(pair.changes_on(n1).empty());
  pair.lose(n1);
  pair.advance(10s);
  CHECK(pair.node(n4).running["shop"]);
}

TEST_CASE("software probes: the error of a half-installed agent causes no stop", "[node]") {
  ShopPair pair;
  pair.remove_software(n4, 5);
  pair.probe_again();
  pair.forget_operations();
  pair.remove_software(n4, 1);
  pair.advance(40s);
  CHECK(pair.on(n4).unavailable);
  CHECK(pair.node(n4).operations.empty());
  CHECK(pair.powered_off.empty());
}

TEST_CASE("software probes: maintenance suspends them", "[node][S11]") {
  ShopPair pair;
  pair.remove_software(n4, 5);
  pair.probe_again();
  pair.change({SetNodeAttributes{{n4}, {{"maintenance", "on"}}}});
  pair.node(n4).always_exit.clear();
  pair.advance(40s);
  CHECK(pair.on(n4).unavailable);
}

TEST_CASE("software probes: the ban of a failed start ends too, unless on-fail wants an administrator", "[node]") {
  const bool bans = GENERATE(false, true);
  ShopPair pair{bans ? std::optional{OnFail::ban} : std::nullopt};
  pair.remove_software(n4, -1);
  pair.prefer_n4();
  pair.advance(20s);
  REQUIRE(pair.on(n4).hard_ban);
  REQUIRE(pair.runs_on("shop") == n1);
  pair.node(n4).always_exit.clear();
  pair.advance(17s);
  CHECK(pair.runs_on("shop") == (bans ? n1 : n4));
}

TEST_CASE("software probes: the ban ends also if the agent has returned during maintenance", "[node]") {
  ShopPair pair;
  pair.remove_software(n4, -1);
  pair.prefer_n4();
  pair.advance(20s);
  REQUIRE(pair.on(n4).hard_ban);
  pair.change({SetNodeAttributes{{n4}, {{"maintenance", "on"}}}});
  pair.node(n4).always_exit.clear();
  pair.advance(20s);
  pair.change({SetNodeAttributes{{n4}, {{"maintenance", ""}}}});
  pair.advance(17s);
  CHECK(pair.runs_on("shop") == n4);
}

TEST_CASE("software probes: a probe that never missed the software lifts no ban", "[node]") {
  ShopPair pair;
  pair.node(n4).always_exit["shop start"] = 5;
  pair.prefer_n4();
  pair.advance(2s);
  pair.forget_operations();
  pair.advance(60s);
  CHECK(pair.on(n4).hard_ban);
  CHECK(pair.changes_on(n1).empty());
}

TEST_CASE("software probes: a service whose agent was away is unblocked without a restart", "[node]") {
  ShopPair pair;
  pair.remove_software(n1, -1);
  pair.advance(30s);
  REQUIRE(pair.on(n1).activity == Activity::failed);
  pair.forget_operations();
  pair.node(n1).always_exit.clear();
  pair.advance(17s);
  CHECK(pair.on(n1).activity == Activity::running);
  CHECK(pair.on(n1).failures.empty());
  CHECK(pair.changes_on(n1).empty());
}

}  // namespace duet::test
