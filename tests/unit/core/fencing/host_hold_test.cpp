// SPDX-License-Identifier: Apache-2.0
// While a host holds the power-off, the fencer stays with that device.
#include "fencer_support.hpp"

namespace duet::test {

namespace {

struct HeldFencer : FencerBench {
  HeldFencer() {
    fencer.know_agent("fence_xvm", {.actions = {"off", "status"}, .parameters = {{"report_hold", "0"}}});
    levels.push_back({2, {DeviceStep{.device = "pdu", .agent = "fence_apc", .plug = {}, .parameters = {}}}});
    want();
  }
  /// Starts a new race in which the peer has just been lost. Returns the first power-off.
  RunFenceAgent race(bool favoured, bool lower_id) {
    want_nothing();
    lose({.has_lower_id = lower_id, .favoured = favoured});
    if (favoured) return call();
    end(call(), 0);
    fencer.rely_on_host();
    return call(800ms);
  }
  void hold_for(int seconds) {
    for (int i = 0; i < seconds; ++i) {
      const auto off = call(1s);
      REQUIRE(off.agent == "fence_xvm");
      REQUIRE(off.parameters.contains("report_hold"));
      end(off, 4);
    }
  }
};

}  // namespace

TEST_CASE("fencer hold: no later level, timeout or back-off comes between", "[fencing][HM10]") {
  HeldFencer bench;
  bench.hold_for(90);
  bench.end(bench.call(1s), 0, OpStatus::timed_out);
  bench.hold_for(1);
  CHECK(bench.advance().empty());
  CHECK(bench.fencer.next_wakeup() == bench.now + 1s);
  CHECK_FALSE(bench.fencer.take_success());
  CHECK_THAT(bench.fencer.progress(bench.now)->step, Catch::Contains("holds the power-off"));
  bench.switch_off(1s);
  CHECK(bench.fencer.take_success());
  CHECK(bench.fencer.take_notes().back().attempt == 1);
}

TEST_CASE("fencer hold: an answer of the other node's host alone lets no later level overtake", "[fencing][TM8]") {
  HeldFencer bench;
  bench.hold_for(1);
  bench.end(bench.call(1s), 1);
  CHECK(bench.advance().empty());
  bench.hold_for(1);
}

TEST_CASE("fencer hold: a host that fails, falls silent or holds without end gives way", "[fencing]") {
  HeldFencer bench;
  bench.hold_for(1);
  SECTION("fails") {
    for (int second = 1; second <= 5; ++second) bench.end(bench.call(1s), 1);
  }
  SECTION("falls silent") {
    bench.end(bench.call(5s), 0, OpStatus::timed_out);
  }
  SECTION("holds without end") {
    bench.hold_for(661);
  }
  const auto next = bench.call();
  CHECK(next.agent == "fence_apc");
  CHECK_FALSE(next.parameters.contains("report_hold"));
  bench.end(next, 4);  // for this agent, exit code 4 is an ordinary failure
  CHECK(bench.fencer.backs_off());
}

TEST_CASE("fencer hold: after the pause each node keeps to its slots, the favoured one first",
          "[fencing][S5][HM15][HM16]") {
  const int paused = GENERATE(range(0, 20));
  const auto strikes = [&](bool favoured, bool lower_id) {
    HeldFencer bench;
    const Instant lost = bench.now;
    bench.end(bench.race(favoured, lower_id), 4);
    bench.hold_for(paused);
    bench.end(bench.call(1s), 5);
    const Instant due = bench.fencer.next_wakeup().value();
    CHECK(due >= bench.now + 10s);
    CHECK((due - lost) % 10s == (lower_id ? 0s : 5s));
    bench.switch_off(due - bench.now);
    return due;
  };
  for (const bool lower_id : {true, false}) CHECK(strikes(true, lower_id) + 5s <= strikes(false, !lower_id));
}

TEST_CASE("fencer hold: the wait for a slot comes once, and not for a node that is off", "[fencing]") {
  HeldFencer bench;
  bench.end(bench.race(true, true), 5);
  SECTION("a second job") {
    bench.end(bench.call(20s), 5);
  }
  SECTION("a notice") {
    bench.request.cause = CauseKind::notice;
    bench.want();
  }
  bench.switch_off(1s);
  CHECK(bench.fencer.take_success());
}

}  // namespace duet::test
