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

TEST_CASE("fencer hold: a host that fails, falls silent or holds without end gives way", "[fencing]") {
  HeldFencer bench;
  bench.hold_for(1);
  SECTION("fails") {
    bench.end(bench.call(1s), 1);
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
  bench.end(next, 4);  // of this agent, an ordinary failure
  CHECK(bench.fencer.backs_off());
}

}  // namespace duet::test
