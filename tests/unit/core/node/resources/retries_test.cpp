// SPDX-License-Identifier: Apache-2.0
// Crash loops, and addresses whose network was away for a moment.
#include <algorithm>

#include "core/policy/plan.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// For `length`, haproxy dies on these nodes within 100 ms of each start. Returns how often it was started there.
std::ptrdiff_t crash_for(Pair& pair, const std::vector<NodeId>& nodes, Duration length) {
  for (const NodeId id : nodes) pair.node(id).operations.clear();
  for (Duration spent{0}; spent < length; spent += 100ms) {
    for (const NodeId id : nodes) {
      if (!std::exchange(pair.node(id).running["haproxy"], false)) continue;
      pair.step(id, ExecReplied{ResourceHint{"haproxy", "unit failed"}});
    }
    pair.advance(100ms);
  }
  std::ptrdiff_t starts = 0;
  for (const NodeId id : nodes) starts += std::ranges::count(pair.node(id).operations, "start haproxy");
  return starts;
}

/// A pair whose haproxy has a service check. The test supplies the check's results.
struct CheckedPair : Serving {
  CheckedPair() { set_meta("check-url", "http://localhost/"); }
  void set_meta(const std::string& name, const std::string& value) {
    REQUIRE_FALSE(edit(n1, {UpdateResource{"haproxy", {}, {{name, value}}, {}}}).error);
  }
  /// Reports `verdict` (nullopt: no result yet) every second, because an executor that has reported must keep doing so.
  void report_for(Duration length, NodeId id, const std::optional<std::string>& verdict) {
    reports[id].checks = verdict ? std::vector<ServiceNote>{{"haproxy", *verdict}} : std::vector<ServiceNote>{};
    for (Duration spent{0}; spent < length; spent += 1s) {
      for (const auto& [of, fitness] : reports) step(of, ExecReplied{fitness});
      advance(1s);
    }
  }
  /// Fails the check a minute after the start, too late to count as a quick failure.
  void stay_silent() {
    const NodeId id = runs_on("haproxy").value();
    report_for(60s, id, "refused");
    node(id).next_exit["haproxy monitor"] = 1;
    step(id, ExecReplied{ResourceHint{"haproxy", "its check failed"}});
    run();
    report_for(2s, id, std::nullopt);
  }
  std::uint32_t unanswered(NodeId id) { return state(n1).find("haproxy", id)->unanswered_starts; }
  std::map<NodeId, Fitness> reports;
};

}  // namespace

TEST_CASE("retries: a resource that dies after each start moves after five failures", "[node]") {
  Serving pair;
  CHECK(crash_for(pair, {pair.active}, 10s) == 4);
  CHECK(pair.runs_on("haproxy") == pair.other);
  CHECK(pair.runs_on("VIP") == pair.other);
}

TEST_CASE("retries: with a migration-threshold, or no other node, it stays and is delayed", "[node]") {
  Serving pair;
  const bool has_threshold = GENERATE(true, false);
  const ConfigEdit threshold = UpdateResource{"haproxy", {}, {{"migration-threshold", "INFINITY"}}, {}};
  const ConfigEdit standby = SetNodeAttributes{{pair.other}, {{"standby", "on"}}};
  REQUIRE_FALSE(pair.edit(n1, {has_threshold ? threshold : standby}).error);
  CHECK(crash_for(pair, {pair.active}, 100s) == 9);  // two at once, then after 1, 2, 4, 8, 16, 30 and 30 s
  CHECK(pair.runs_on("VIP") == pair.active);
  pair.advance(40s);
  CHECK(pair.runs_on("haproxy") == pair.active);
  CHECK(pair.state(pair.other).find("haproxy", pair.active)->quick_failures == 0);
}

TEST_CASE("retries: a crash loop on both nodes does not leave the resource stopped for good", "[node]") {
  Serving pair;
  CHECK(crash_for(pair, {n1, n4}, 100s) < 20);
  pair.advance(40s);
  CHECK(pair.runs_on("haproxy"));
}

TEST_CASE("retries: failures that are far apart are restarted at once and in place", "[node]") {
  Serving pair;
  for (int i = 0; i < 10; ++i) {
    pair.advance(6s);
    CHECK(crash_for(pair, {pair.active}, 100ms) == 1);
  }
  CHECK(pair.runs_on("haproxy") == pair.active);
}

TEST_CASE("retries: a start that failed for want of its network is repeated when that is back", "[node]") {
  Serving pair;
  for (const NodeId id : {n1, n4}) pair.node(id).next_exit["front start"] = GENERATE(1, 5);
  REQUIRE_FALSE(pair.edit(n1, {CreateResource{primitive("front"), std::nullopt}}).error);
  pair.advance(30s);
  REQUIRE_FALSE(pair.runs_on("front"));
  pair.step(n4, ExecReplied{ResourceHint{"front", "the network is back", true}});
  pair.run();
  CHECK(pair.runs_on("front") == n4);
  CHECK(pair.state(n4).find("front", n1)->fail_count() > 0);
}

TEST_CASE("retries: a service that never answers moves, and one that has answered is restarted in place", "[node]") {
  CheckedPair pair;
  pair.report_for(1s, pair.active, "");
  pair.stay_silent();
  CHECK(pair.runs_on("haproxy") == pair.active);
  pair.stay_silent();
  CHECK(pair.runs_on("haproxy") == pair.other);
}

TEST_CASE("retries: a service that answers on no node stays up on one, ever more slowly, and recovers", "[node]") {
  CheckedPair pair;
  for (int i = 0; i < 2; ++i) pair.stay_silent();
  const NodeId last = pair.runs_on("haproxy").value();
  for (std::uint32_t starts = 1; starts < 8; ++starts) {
    CHECK(pair.node(last).slowed["haproxy"] == starts);
    pair.stay_silent();
    REQUIRE(pair.runs_on("haproxy") == last);
  }
  pair.report_for(20s, last, std::nullopt);  // the first attempt after the start is still under way
  CHECK(pair.unanswered(last) == 8);
  pair.report_for(10s, last, "");
  CHECK(pair.unanswered(last) == 0);
  CHECK(pair.runs_on("haproxy") == last);
}

TEST_CASE("retries: a migration-threshold counts failed checks as it counts other failures", "[node]") {
  CheckedPair pair;
  pair.set_meta("migration-threshold", "3");
  for (int i = 0; i < 2; ++i) pair.stay_silent();
  CHECK(pair.runs_on("haproxy") == pair.active);
  CHECK(pair.node(pair.active).slowed["haproxy"] == 0);
  pair.stay_silent();
  CHECK(pair.runs_on("haproxy") == pair.other);
}
