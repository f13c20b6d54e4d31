// SPDX-License-Identifier: Apache-2.0
// A dead device gives way to the next level within seconds, and a slow one does not.
#include "fencer_support.hpp"

namespace duet::test {

namespace {

struct TwoLevelFencer : FencerBench {
  TwoLevelFencer() {
    levels.push_back({2, {DeviceStep{.device = "pdu", .agent = "fence_apc", .plug = {}, .parameters = {}}}});
    fencer.power_states().know_answer_time("vmfence", 20ms);
  }
  void time_out(const RunFenceAgent& asked) {
    now = now + asked.timeout;
    end(asked, 0, OpStatus::timed_out);
  }
  /// The first level answers nothing. Returns the power-off of the second.
  RunFenceAgent give_way() {
    const auto off = call();
    CHECK(fencer.next_wakeup() == now + 1s);
    time_out(call(1s));
    const auto requests = advance();
    REQUIRE(requests.size() == 2);
    CHECK(std::get<CancelRun>(requests[0]).run == off.run);
    return std::get<RunFenceAgent>(requests[1]);
  }
};

}  // namespace

TEST_CASE("fencer silence: a dead level costs 3 s", "[fencing][TM4]") {
  TwoLevelFencer bench;
  const Instant began = bench.now;
  bench.want();
  const auto second = bench.give_way();
  CHECK(second.agent == "fence_apc");
  CHECK(bench.now == began + 3s);
  CHECK_FALSE(bench.fencer.take_success());
  CHECK(bench.advance(30s).empty());  // the last level has its whole timeout
}

TEST_CASE("fencer silence: a device that answers keeps its whole timeout", "[fencing][TM7]") {
  TwoLevelFencer bench;
  bench.want();
  const auto off = bench.call();
  CHECK(off.timeout == 60s);
  bench.end(bench.call(1s), GENERATE(0, 1, 2));
  CHECK(bench.advance().empty());
  const auto probe = bench.call(5s);
  CHECK(probe.action == "status");
  bench.end(off, 0);
  const auto requests = bench.advance();
  REQUIRE(requests.size() == 2);
  CHECK(std::get<CancelRun>(requests[0]).run == probe.run);
  OpOutcome early;
  early.exit_code = 2;
  CHECK_FALSE(bench.fencer.ended(probe.run, early, bench.now));  // only a query after the power-off verifies it
  CHECK_FALSE(bench.fencer.take_success());
}

TEST_CASE("fencer silence: the limit follows the device's usual time", "[fencing][TM5]") {
  TwoLevelFencer bench;
  bench.fencer.power_states().know_answer_time("vmfence", 4s);
  bench.go_second(4s);
  bench.want();
  bench.time_out(bench.call());
  bench.time_out(bench.call(500ms));
  CHECK(bench.call(2s).timeout == 60s);
  CHECK(bench.call(1s).timeout == 12s);
}

TEST_CASE("fencer silence: after a wait without an answer the next level begins in the same slot", "[fencing][S5]") {
  TwoLevelFencer bench;
  const Instant lost = bench.now;
  bench.lose({.favoured = false});
  bench.time_out(bench.call());
  bench.time_out(bench.call(500ms));
  SECTION("dead") {
    bench.time_out(bench.call(500ms));
    bench.time_out(bench.call(1s));
    CHECK(bench.call().agent == "fence_apc");
    CHECK(bench.now == lost + 6s);
  }
  SECTION("it has answered since") {
    bench.end(bench.call(500ms), 0);
    CHECK(bench.call(2s).timeout == 60s);
  }
}

TEST_CASE("fencer silence: if the later level fails too, the next attempt waits for the first", "[fencing][TM6]") {
  TwoLevelFencer bench;
  bench.want();
  bench.end(bench.give_way(), 1);
  const auto off = bench.call(1s);
  CHECK(bench.advance(59s).empty());
  bench.end(off, 0);
}

TEST_CASE("fencer silence: nothing is asked beside a power-off that cannot give way", "[fencing]") {
  TwoLevelFencer bench;
  SECTION("the agent has no status") {
    bench.fencer.know_agent("fence_xvm", {.actions = {"off"}});
  }
  SECTION("the next level has called a running node off") {
    bench.fencer.power_states().distrust({"pdu"});
  }
  bench.want();
  CHECK(bench.call().timeout == 60s);
  CHECK(bench.advance(59s).empty());
}

TEST_CASE("fencer silence: a request that is cancelled ends both agents", "[fencing][S4]") {
  TwoLevelFencer bench;
  bench.want();
  static_cast<void>(bench.call());
  static_cast<void>(bench.call(1s));
  bench.want_nothing();
  CHECK(bench.advance().size() == 2);
  CHECK_FALSE(bench.fencer.next_wakeup());
}

}  // namespace duet::test
