// SPDX-License-Identifier: Apache-2.0
// A node that boots without its peer, with and without the property lone-start.
#include <algorithm>

#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

struct LoneBoot : Serving {
  void set(const char* name, const char* value) {
    REQUIRE_FALSE(edit(n1, {SetAttributes{AttributeScope::properties, {{name, value}}}}).error);
  }
  /// Boots server1 cut off from its peer. Returns whether it asked for quorum, which is then granted.
  bool boot_alone() {
    run();
    node(n4).up = false;
    node(n4).running.clear();
    powered_off.erase(n4);
    node(n1).wait_cancellations = 0;
    node(n1).fence_calls.clear();
    boot(n1, "lone" + std::to_string(++boots));
    separate();
    hear_only(n1);
    step(n1, ViewChanged{50, {n1}, {}, {n1}});
    step(n1, QuorumChanged{false, true, {n1}, 50});
    advance(7s);
    if (node(n1).wait_cancellations == 0) return false;
    step(n1, QuorumChanged{true, false, {n1}, 50});
    return true;
  }
  [[nodiscard]] std::string warnings() {
    std::string all;
    for (const std::string& warning : warning_texts(node(n1).core->view(now, {}))) all += warning;
    return all;
  }
  int boots = 0;
};

}  // namespace

TEST_CASE("lone start: after the wait the peer is fenced and stays off", "[node][S4]") {
  LoneBoot pair;
  pair.set("lone-start", "true");
  REQUIRE(pair.boot_alone());
  CHECK(pair.node(n1).wait_cancellations == 2);  // the first cancellation had no effect
  pair.advance(119s);
  CHECK(pair.node(n1).core->startup_wait(pair.now).value().next_try_ms == 1000);
  CHECK(pair.powered_off.empty());
  CHECK_FALSE(pair.runs_on("VIP"));
  SECTION("then the resources start") {
    pair.advance(30s);
    CHECK(pair.runs_on("VIP") == n1);
    CHECK(std::ranges::count(pair.node(n1).fence_calls, "off vm4") == 1);
    CHECK(std::ranges::count(pair.node(n1).fence_calls, "on vm4") == 0);
  }
  SECTION("nothing starts if the fencing fails") {
    pair.fence_works = false;
    pair.advance(60s);
    CHECK_FALSE(pair.runs_on("VIP"));
  }
  SECTION("an administrator can cancel it during the wait") {
    REQUIRE_FALSE(pair.act(n1, StopFencing{n4, {}}).error);
    pair.advance(60s);
    CHECK(pair.powered_off.empty());
  }
  CHECK_FALSE(pair.node(n1).core->startup_wait(pair.now));
}

TEST_CASE("lone start: a loss from before corosync restarted does not shorten the wait", "[node][S4]") {
  LoneBoot pair;
  pair.set("lone-start", "true");
  pair.advance(3s);
  pair.fence_works = false;
  pair.lose(n4);
  const auto handover = pair.node(n1).core->handover();
  REQUIRE(handover.value().machine_lost);
  pair.replace(n1, handover);
  pair.fence_works = true;
  pair.node(n1).fence_calls.clear();
  pair.step(n1, ViewChanged{50, {n1}, {}, {n1}});
  pair.step(n1, QuorumChanged{false, true, {n1}, 50});
  pair.advance(1s);
  pair.step(n1, QuorumChanged{true, false, {n1}, 50});
  pair.advance(119s);
  CHECK(std::ranges::count(pair.node(n1).fence_calls, "off vm4") == 0);
  pair.advance(30s);
  CHECK(std::ranges::count(pair.node(n1).fence_calls, "off vm4") == 1);
  CHECK(std::ranges::count(pair.node(n1).fence_calls, "on vm4") == 0);
}

TEST_CASE("lone start: without the property the node waits, and once unblocked reboots its peer", "[node][S4]") {
  LoneBoot pair;
  REQUIRE_FALSE(pair.boot_alone());
  CHECK(pair.warnings().empty());
  CHECK_FALSE(pair.node(n1).core->startup_wait(pair.now));
  pair.step(n1, QuorumChanged{true, false, {n1}, 50});
  pair.advance(150s);
  CHECK(std::ranges::count(pair.node(n1).fence_calls, "on vm4") == 1);
}

TEST_CASE("lone start: a node that would start nothing leaves its peer alone, and says why", "[node][S4]") {
  LoneBoot pair;
  pair.set("lone-start", "true");
  const auto setting = GENERATE(std::pair{"maintenance-mode", "true"}, std::pair{"stop-all-resources", "true"},
                                std::pair{"stonith-enabled", "false"});
  pair.set(setting.first, setting.second);
  CHECK_FALSE(pair.boot_alone());
  CHECK_THAT(pair.warnings(), Catch::Contains("lone-start does not apply: "));
}

TEST_CASE("lone start: a peer that is powered on again and again is fenced three times", "[node][S4]") {
  LoneBoot pair;
  pair.set("lone-start", "true");
  pair.set("startup-fence-wait", "1s");
  for (int round = 0; round < 3; ++round) {
    REQUIRE(pair.boot_alone());
    pair.advance(30s);
    REQUIRE(pair.powered_off.contains(n4));
  }
  CHECK_FALSE(pair.boot_alone());
  CHECK_THAT(pair.warnings(), Catch::Contains("server4 has been fenced at 3 starts"));
  pair.boot(n4, "back");
  pair.meet();
  CHECK(pair.boot_alone());
}

}  // namespace duet::test
