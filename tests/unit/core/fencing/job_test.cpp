// SPDX-License-Identifier: Apache-2.0
// After a failed power-off, retries and later levels stay within this node's fencing slots.
#include "fencer_support.hpp"

namespace duet::test {

namespace {

/// A node that has just lost its peer, which keeps running.
struct RacingFencer : FencerBench {
  Instant lost = now;

  void add_level(Duration agent_delay = 0s) {
    levels.push_back(
        {2, {{.device = "pdu", .agent = "fence_apc", .plug = {}, .parameters = {}, .agent_delay = agent_delay}}});
  }
  void fail_after(const RunFenceAgent& off, Duration took) {
    now = now + took;
    end(off, 1);
  }
  /// When the power-offs of the first minutes reach their devices, if each fails after `took`.
  std::vector<Duration> strikes(Duration took) {
    std::vector<Duration> all;
    while (now < lost + 3min) {
      const auto off = next_off();
      const Duration agent_delay = levels[off.agent == "fence_apc" ? 1 : 0].steps[0].agent_delay;
      all.push_back(now + agent_delay - lost);
      fail_after(off, agent_delay + took);
    }
    return all;
  }
};

}  // namespace

TEST_CASE("fencer slots: whenever their attempts fail, two nodes strike 3 s apart", "[fencing][S5][TM1][TM2]") {
  using Favoured = std::optional<bool>;
  const auto roles = GENERATE(values<std::pair<Favoured, Favoured>>(
      {{true, false}, {false, true}, {true, {}}, {{}, true}, {false, {}}, {{}, false}, {{}, {}}}));
  const Duration common = GENERATE(0s, 5s);
  const int second_level = GENERATE(0, 1, 2);  // 2: its agent has a delay, on one node only
  const auto strikes = [&](Favoured favoured, bool lower_id, Duration took) {
    RacingFencer node;
    node.levels[0].steps[0].delay_base = common;
    if (second_level > 0) node.add_level(second_level == 2 && lower_id ? 4s : 0s);
    node.lose({.has_lower_id = lower_id, .favoured = favoured, .devices = {.common = common}});
    return node.strikes(took);
  };
  Duration closest = 1h;
  for (const Duration one : {100ms, 900ms, 2500ms, 4000ms, 30000ms}) {
    const auto lower = strikes(roles.first, true, one);
    for (const Duration other : {100ms, 1900ms, 3500ms, 30000ms}) {
      for (const Duration higher : strikes(roles.second, false, other)) {
        for (const Duration at : lower) closest = std::min(closest, std::chrono::abs(at - higher));
      }
    }
  }
  CHECK(closest >= 3s);
}

TEST_CASE("fencer slots: the rest of the first slot is used, then those of the id", "[fencing][S5]") {
  const bool lower_id = GENERATE(true, false);
  RacingFencer node;
  node.lose({.has_lower_id = lower_id, .favoured = true});
  node.fail_after(node.next_off(), 500ms);
  const auto second = node.next_off();
  CHECK(node.now == node.lost + 1500ms);
  node.fail_after(second, 500ms);
  node.fencer.retry_now(node.now + 1s);  // both nodes may see a device return at the same moment
  static_cast<void>(node.next_off());
  CHECK(node.now == node.lost + (lower_id ? 10s : 15s));
}

TEST_CASE("fencer slots: attempts stay within a minute of each other", "[fencing][L5][TM3]") {
  RacingFencer node;
  node.lose({.has_lower_id = true, .favoured = true});
  for (int attempt = 0; attempt < 12; ++attempt) {
    const Instant failed = node.now;
    const auto off = node.next_off();
    CHECK(node.now - failed <= 60s);
    node.fail_after(off, 3s);
  }
}

TEST_CASE("fencer slots: no slot is awaited where the other node cannot strike back", "[fencing][S5]") {
  RacingFencer node;
  node.lose({.has_lower_id = true, .favoured = true});
  node.fail_after(node.next_off(), 3s);
  node.now = node.now + 1s;
  SECTION("it is off") {
    static_cast<void>(node.next_off(2));
  }
  SECTION("one host lets only one win") {
    node.end(node.call(), 0);
    CHECK(node.fencer.backs_off());
    CHECK(node.fencer.progress(node.now)->next_try_ms == 6000);
    REQUIRE(node.fencer.could_rely_on_host());
    node.fencer.rely_on_host();
    CHECK(node.call().action == "off");
  }
  SECTION("an administrator asks") {
    node.end(node.call(), 0);
    node.request.cause = CauseKind::administrator;
    node.want();
    CHECK(node.call().action == "off");
  }
  CHECK(node.now == node.lost + 4s);
}

TEST_CASE("fencer slots: a slot that has passed unused is not made up for", "[fencing][S5]") {
  RacingFencer node;
  node.lose({.has_lower_id = true, .favoured = true});
  node.fail_after(node.next_off(), 3s);
  node.end(node.call(1s), 0);
  node.now = node.lost + 14s;
  static_cast<void>(node.next_off());
  CHECK(node.now == node.lost + 20s);
}

TEST_CASE("fencer slots: they apply again when an administrator's order has failed", "[fencing][S4][S5]") {
  RacingFencer node;
  node.request.cause = CauseKind::administrator;
  node.want();
  node.fail_after(node.next_off(), 0s);
  node.request.cause = CauseKind::lost;
  node.lose({.favoured = false});
  static_cast<void>(node.next_off());
  CHECK(node.now == node.lost + 5s);
}

TEST_CASE("fencer slots: a device that is added after the first slot waits for the next", "[fencing][S5]") {
  RacingFencer node;
  const auto added = std::exchange(node.levels, {});
  node.lose({.has_lower_id = true, .favoured = true});
  CHECK(node.advance().empty());
  node.now = node.lost + 5s;
  node.levels = added;
  node.want();
  static_cast<void>(node.next_off());
  CHECK(node.now == node.lost + 10s);
}

TEST_CASE("fence job: only a trusted device is asked about a member during the wait", "[fencing][L9]") {
  const bool trusted = GENERATE(true, false);
  FencerBench bench;
  if (!trusted) bench.levels[0].steps[0].off_trust = OffTrust::none;
  bench.request.cause = CauseKind::dlm;
  bench.request.race = {.delay = 5s, .is_coordinator = true, .contest = Contest::both_failed};
  const Instant raised = bench.now;
  bench.want();
  if (trusted) {
    bench.end(bench.call(), 0);
  } else {
    REQUIRE(bench.advance().empty());
    REQUIRE(bench.advance(4s).empty());
  }
  CHECK(bench.fencer.progress(bench.now)->step == "delayed because the other node may be fencing this one");
  static_cast<void>(bench.next_off());
  CHECK(bench.now == raised + 5s);
}

}  // namespace duet::test
