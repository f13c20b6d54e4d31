// SPDX-License-Identifier: Apache-2.0
// Which call comes next and what is told about it.
#include "core/fencing/fencer.hpp"
#include "fencer_support.hpp"
#include "tests/catch.hpp"

using namespace duet;
using duet::test::FencerBench;

TEST_CASE("fencer: without a usable device it waits, says so, and uses a repaired one at the next try",
          "[fencing][L5]") {
  FencerBench bench;
  const auto repaired = std::exchange(bench.levels, {});
  bench.want();
  CHECK(bench.advance().empty());
  REQUIRE(bench.fencer.progress(bench.now));
  CHECK(bench.fencer.progress(bench.now)->last_error == "no usable fence device covers it");
  static_cast<void>(bench.fencer.take_notes());
  CHECK(bench.advance(500ms).empty());
  CHECK(bench.fencer.take_notes().empty());  // one failure for each try, not for each turn of the loop
  bench.levels = repaired;
  bench.fencer.retry_now(bench.now);
  bench.want();
  CHECK(bench.call().action == "off");
}

TEST_CASE("fencer: a device that is repaired during the delay does not shorten it", "[fencing][S5]") {
  FencerBench bench;
  const auto repaired = std::exchange(bench.levels, {});
  bench.go_second(5s);
  bench.want();
  CHECK(bench.advance().empty());
  bench.levels = repaired;
  bench.want();
  const auto asked = bench.call(1s);
  CHECK(asked.action == "status");
  SECTION("the target runs: the other node has its time, counted from the cause") {
    bench.end(asked, 0);
    for (const auto again = bench.now; bench.now - again < 3s;) {
      for (const ExecRequest& request : bench.advance(500ms)) {
        CHECK(std::get<RunFenceAgent>(request).action == "status");
        bench.end(std::get<RunFenceAgent>(request), 0);
      }
    }
    CHECK(bench.advance(999ms).empty());
    CHECK(bench.call(1ms).action == "off");
  }
  SECTION("it is off: at once") {
    bench.end(asked, 2);
    CHECK(bench.call().action == "off");
  }
}

TEST_CASE("fencer: an agent without status is believed, an agent without on is not asked to", "[fencing][S7]") {
  FencerBench bench;
  bench.fencer.know_agent("fence_xvm", {.actions = {"off", "reboot"}});
  bench.want();
  bench.end(bench.call(), 0);
  CHECK(bench.fencer.take_success());
  bench.want_nothing();
  CHECK(bench.advance().empty());
}

TEST_CASE("fencer: stonith-action off leaves the node off", "[fencing]") {
  FencerBench bench;
  bench.request.action = FenceAction::off;
  bench.want();
  bench.switch_off();
  CHECK(bench.fencer.take_success());
  bench.want_nothing();
  CHECK(bench.advance().empty());
}

TEST_CASE("fencer: switching on is tried three times, and its failure changes no success", "[fencing]") {
  FencerBench bench;
  bench.want();
  bench.switch_off();
  CHECK(bench.fencer.take_success());
  bench.want_nothing();
  int tries = 0;
  for (int second = 0; second < 60; ++second) {
    for (const ExecRequest& request : bench.advance(1s)) {
      CHECK(std::get<RunFenceAgent>(request).action == "on");
      bench.end(std::get<RunFenceAgent>(request), 1);
      ++tries;
    }
  }
  CHECK(tries == 3);
}

TEST_CASE("fencer: a node with two supplies is switched on through both, again where the executor was lost",
          "[fencing]") {
  FencerBench bench;
  bench.levels[0].steps.push_back({.device = "psu2", .agent = "fence_apc", .plug = {}, .parameters = {}});
  bench.want();
  bench.switch_off();
  bench.switch_off();
  bench.end(bench.call(), 2);  // the first one still is off
  CHECK(bench.fencer.take_success());
  bench.want_nothing();
  CHECK(bench.fencer.next_wakeup() == bench.now);
  const auto lost = bench.call();
  CHECK(lost.action == "on");
  CHECK_FALSE(bench.fencer.next_wakeup());  // the agent's end is waited for
  bench.fencer.executor_lost(bench.now);
  const auto first = bench.call();
  CHECK(first.agent == lost.agent);
  bench.end(first, 0);
  const auto second = bench.call();
  CHECK(second.agent == "fence_apc");
  CHECK(second.action == "on");
  bench.end(second, 0);
  CHECK(bench.advance(60s).empty());
}

TEST_CASE("fencer: a device that must not switch on is not asked to", "[fencing]") {
  FencerBench bench;
  bench.levels[0].steps[0].on_wanted = false;  // pcmk_reboot_action=off
  bench.want();
  bench.switch_off();
  CHECK(bench.fencer.take_success());
  bench.want_nothing();
  CHECK(bench.advance().empty());
}

TEST_CASE("fencer: its progress tells the step, the tries that have ended and the time to the next", "[fencing]") {
  FencerBench bench;
  const auto progress = [&] { return bench.fencer.progress(bench.now).value(); };
  CHECK_FALSE(bench.fencer.progress(bench.now));
  bench.go_second(5s);
  bench.want();
  const auto asked = bench.call();
  CHECK(progress().step == "querying the power state through vmfence");
  bench.end(asked, 0);
  CHECK(progress().step == "delayed because the other node is the preferred survivor");
  CHECK(progress().next_try_ms == 5000);
  const auto again = bench.call(500ms);
  CHECK(progress().step ==
        "delayed because the other node is the preferred survivor");  // that it is asked once more changes nothing
  CHECK(progress().next_try_ms == 4500);
  bench.end(again, 2);
  const auto off = bench.call();
  CHECK(progress().step == "power-off requested through vmfence, no answer yet");
  CHECK(progress().attempts == 0);
  CHECK(progress().next_try_ms == 0);
  bench.end(off, 0);
  const auto verify = bench.call();
  CHECK(progress().step == "verifying the power-off through vmfence");
  bench.end(verify, 0);
  CHECK(progress().step == "retry");
  CHECK(progress().attempts == 1);
  CHECK(progress().next_try_ms == 1000);
  CHECK(progress().last_error == "the device still says 'on' after off succeeded");
}

TEST_CASE("fencer: an agent that was lost with the executor has failed", "[fencing][S7]") {
  FencerBench bench;
  bench.want();
  static_cast<void>(bench.call());
  bench.fencer.executor_lost(bench.now);
  CHECK_FALSE(bench.fencer.take_success());
  CHECK(bench.call(1s).action == "off");
}

TEST_CASE("fencer: whether it is off is asked for as long as the device is allowed to take", "[fencing]") {
  FencerBench bench;
  bench.levels[0].steps[0].status_timeout = 25s;
  bench.want();
  bench.end(bench.call(), 0);
  const auto verify = bench.call();
  CHECK(verify.action == "status");
  CHECK(verify.timeout == 25s);
}

TEST_CASE("fencer: the delay of each device applies, whatever its place in the levels", "[fencing][S5]") {
  FencerBench bench;
  bench.levels.push_back(bench.levels[0]);
  bench.levels[0].steps.push_back(bench.levels[0].steps[0]);
  bench.levels[0].steps[1].delay_base = 2s;
  bench.levels[1].steps[0].delay_base = 3s;
  bench.want();
  CHECK(bench.advance(1s).empty());
  bench.end(bench.call(1s), 1);
  CHECK(bench.advance(2s).empty());
  bench.switch_off(1s);
  CHECK(bench.fencer.take_success());
}
