// SPDX-License-Identifier: Apache-2.0
// From cause to verified off: what counts as success, what never does (S4, S7, S8).
#include "core/fencing/fencer.hpp"

#include "fencer_support.hpp"
#include "tests/catch.hpp"

using namespace duet;
using duet::test::FencerBench;

TEST_CASE("fencer: off and a status of 'off' are success, then the node is switched on", "[fencing][S7]") {
  FencerBench bench;
  bench.want();
  bench.switch_off();
  const auto success = bench.fencer.take_success();
  REQUIRE(success);
  CHECK(success->boot == BootId{"b4"});
  CHECK_FALSE(bench.fencer.take_success());
  bench.want_nothing();
  CHECK(bench.call().action == "on");
}

TEST_CASE("fencer: nothing but exit 0 of off followed by exit 2 of status is success", "[fencing][S7]") {
  struct Row {
    const char* name;
    OpStatus off_status;
    std::int32_t off_code;
    OpStatus status_status;
    std::int32_t status_code;
  };
  const auto row = GENERATE(values<Row>({
      {"off fails", OpStatus::done, 1, OpStatus::done, 2},
      {"off times out", OpStatus::timed_out, 0, OpStatus::done, 2},
      {"off is killed", OpStatus::error, 0, OpStatus::done, 2},
      {"still on", OpStatus::done, 0, OpStatus::done, 0},
      {"state unknown", OpStatus::done, 0, OpStatus::done, 1},
      {"status times out", OpStatus::done, 0, OpStatus::timed_out, 2},
  }));
  CAPTURE(row.name);
  FencerBench bench;
  bench.want();
  bench.end(bench.call(), row.off_code, row.off_status);
  for (const ExecRequest& request : bench.advance()) {
    bench.end(std::get<RunFenceAgent>(request), row.status_code, row.status_status);
  }
  CHECK_FALSE(bench.fencer.take_success());
  CHECK(bench.fencer.next_wakeup());
}

TEST_CASE("fencer: failures are retried for ever after 1, 2, 4 ... 60 s", "[fencing][L5]") {
  FencerBench bench;
  bench.want();
  for (const Duration wait : {0s, 1s, 2s, 4s, 8s, 16s, 32s, 60s, 60s, 60s}) {
    if (wait > Duration{0}) CHECK(bench.advance(wait - 1ms).empty());
    bench.end(bench.call(wait > Duration{0} ? 1ms : 0ms), 1);
    CHECK(bench.advance().empty());
  }
  bench.switch_off(60s);
  CHECK(bench.fencer.take_success());
}

TEST_CASE("fencer: a message of the target after the dispatch means that off is repeated", "[fencing][S8]") {
  FencerBench bench;
  bench.want();
  const auto off = bench.call();
  bench.now = bench.now + 1s;
  bench.fencer.heard_from_target();
  bench.end(off, 0);
  bench.end(bench.call(), 2);
  CHECK_FALSE(bench.fencer.take_success());
  bench.switch_off(1s);
  CHECK(bench.fencer.take_success());
}

TEST_CASE("fencer: a cause that goes away cancels the request and kills its agent", "[fencing][S4]") {
  FencerBench bench;
  bench.want();
  const auto off = bench.call();
  bench.want_nothing();
  const auto requests = bench.advance();
  REQUIRE(requests.size() == 1);
  CHECK(std::get<CancelRun>(requests[0]).run == off.run);
  OpOutcome late;
  CHECK_FALSE(bench.fencer.ended(off.run, late, bench.now));
  CHECK_FALSE(bench.fencer.take_success());
}

TEST_CASE("fencer: what an administrator asks for goes on in his name when the first cause is gone", "[fencing][S4]") {
  FencerBench bench;
  bench.want();
  const RunFenceAgent first = bench.call();
  bench.request.cause = CauseKind::administrator;
  bench.want();
  static_cast<void>(bench.fencer.take_notes());
  bench.end(first, 1);
  CHECK(bench.advance().empty());
  CHECK(bench.call(1s).action == "off");
  const auto notes = bench.fencer.take_notes();
  REQUIRE_FALSE(notes.empty());
  CHECK(notes.back().kind == FencerNote::Kind::dispatch);
  CHECK(notes.back().request.cause == CauseKind::administrator);
}

TEST_CASE("fencer: what an agent of an earlier request says late counts for no newer one", "[fencing][S8][M36]") {
  FencerBench bench;
  bench.want();
  const auto old_off = bench.call();
  bench.request.boot = BootId{"b5"};
  bench.want();
  const auto requests = bench.advance();  // the old agent is killed, a new one runs
  REQUIRE(requests.size() == 2);
  CHECK_FALSE(bench.fencer.ended(old_off.run, OpOutcome{}, bench.now));
  CHECK(bench.advance().empty());  // nothing to verify yet
}

TEST_CASE("fencer: a newer boot ends everything, switching on too", "[fencing][S8]") {
  FencerBench bench;
  bench.want();
  bench.switch_off();
  bench.fencer.newer_boot_appeared();
  CHECK_FALSE(bench.fencer.take_success());
  bench.want_nothing();
  CHECK(bench.advance().empty());
}

TEST_CASE("fencer: a newer boot is not switched on: the agent that is about to do it is killed", "[fencing][S8]") {
  FencerBench bench;
  bench.want();
  bench.switch_off();
  CHECK(bench.fencer.take_success());
  bench.want_nothing();
  const auto on = bench.call();
  bench.fencer.newer_boot_appeared();
  const auto requests = bench.advance();
  REQUIRE(requests.size() == 1);
  CHECK(std::get<CancelRun>(requests[0]).run == on.run);
  CHECK(bench.advance(60s).empty());
}

TEST_CASE("fencer: a newer boot ends an attempt that is under way", "[fencing][S8]") {
  FencerBench bench;
  bench.want();
  const auto off = bench.call();
  bench.fencer.newer_boot_appeared();
  const auto requests = bench.advance();
  REQUIRE(requests.size() == 1);
  CHECK(std::get<CancelRun>(requests[0]).run == off.run);
  CHECK_FALSE(bench.fencer.progress(bench.now));
}

TEST_CASE("fencer: a host notice ends the delay: its target is off already", "[fencing][S4]") {
  FencerBench bench;
  bench.levels[0].steps[0].delay_base = 2s;
  bench.want();
  CHECK(bench.advance().empty());
  bench.request.cause = CauseKind::notice;
  bench.want();
  CHECK(bench.call().action == "off");
}

TEST_CASE("fencer: the node that is not favoured goes at once only if the target is off", "[fencing][S5]") {
  FencerBench bench;
  bench.go_second(5s);
  bench.want();
  const auto asked = bench.call();
  CHECK(asked.action == "status");
  CHECK(asked.timeout == 1s);
  SECTION("off") {
    bench.end(asked, 2);
    CHECK(bench.call().action == "off");
  }
  SECTION("running: it waits, counted from the cause, and asks again as long as the answer cannot prolong that") {
    bench.now = bench.now + 300ms;
    bench.end(asked, 0);
    CHECK(bench.advance(499ms).empty());
    for (int turn = 0; turn < 7; ++turn) {  // 0.8 s, 1.3 s .. 3.8 s after the cause
      const auto again = bench.call(turn == 0 ? 1ms : 500ms);
      CHECK(again.action == "status");
      bench.end(again, turn % 2 == 0 ? 0 : 1);  // it runs, or nothing is known
    }
    CHECK(bench.fencer.next_wakeup() == Instant{100s} + 5s);
    CHECK(bench.advance(1199ms).empty());
    CHECK(bench.call(1ms).action == "off");
  }
  SECTION("off after a moment, because its host had to tidy up: no more waiting") {
    bench.end(asked, 0);
    const auto again = bench.call(500ms);
    bench.end(again, 2);
    CHECK(bench.call().action == "off");
  }
  SECTION("an administrator asks while it asks again: no more waiting, not for the answer either") {
    bench.end(asked, 0);
    const auto again = bench.call(500ms);
    bench.request.race = {};
    bench.want();
    const auto requests = bench.advance(0ms);
    REQUIRE(requests.size() == 2);
    CHECK(std::get<CancelRun>(requests[0]).run == again.run);
    CHECK(std::get<RunFenceAgent>(requests[1]).action == "off");
  }
  SECTION("the peer is back while it waits: nothing is dispatched") {
    bench.end(asked, 0);
    bench.want_nothing();
    CHECK(bench.advance(10s).empty());
    CHECK_FALSE(bench.fencer.next_wakeup());
  }
  SECTION("an administrator asks meanwhile: no more waiting") {
    bench.end(asked, 0);
    bench.request.race = {};
    bench.request.cause = CauseKind::administrator;
    bench.want();
    CHECK(bench.call().action == "off");
  }
}

TEST_CASE("fencer: a target with two supplies counts as off only if both are", "[fencing][S5]") {
  FencerBench bench;
  const DeviceStep psu1{.device = "psu1", .agent = "fence_apc", .plug = {}, .parameters = {{"plug", "1"}}};
  const DeviceStep psu2{.device = "psu2", .agent = "fence_apc", .plug = {}, .parameters = {{"plug", "2"}}};
  bench.levels = {{1, {psu1, psu2}}};
  for (DeviceStep& supply : bench.levels[0].steps) supply.off_trust = OffTrust::full;
  bench.go_second(5s);
  bench.want();
  bench.end(bench.call(), 2);
  const auto second = bench.call();
  CHECK(second.action == "status");
  CHECK(second.parameters.at("plug") == "2");
  SECTION("the second is on: wait") {
    bench.end(second, 0);
    CHECK(bench.advance(4s).empty());  // two questions of 1 s each would take too long by now
    CHECK(bench.fencer.next_wakeup() == Instant{100s} + 5s);
    const auto off = bench.call(1s);
    CHECK(off.action == "off");
    CHECK(off.parameters.at("plug") == "1");
  }
  SECTION("the second goes off, too: at once") {
    bench.end(second, 0);
    bench.end(bench.call(500ms), 2);
    bench.end(bench.call(), 2);
    CHECK(bench.call().action == "off");
  }
  SECTION("both are off: at once, both are switched") {
    bench.end(second, 2);
    CHECK(bench.call().action == "off");
  }
}

TEST_CASE("fencer: a level succeeds only if all of its devices do, then the next level is tried", "[fencing][F34]") {
  FencerBench bench;
  const DeviceStep psu1{.device = "psu1", .agent = "fence_apc", .plug = {}, .parameters = {{"plug", "1"}}};
  const DeviceStep psu2{.device = "psu2", .agent = "fence_apc", .plug = {}, .parameters = {{"plug", "2"}}};
  bench.levels = {{1, {psu1, psu2}},
                  {2, {DeviceStep{.device = "vmfence", .agent = "fence_xvm", .plug = {}, .parameters = {}}}}};
  bench.want();
  bench.switch_off();
  CHECK_FALSE(bench.fencer.take_success());
  const auto second = bench.call();
  CHECK(second.parameters.at("plug") == "2");
  bench.end(second, 1);
  const auto next_level = bench.call();
  CHECK(next_level.agent == "fence_xvm");
  bench.end(next_level, 0);
  bench.end(bench.call(), 2);
  CHECK(bench.fencer.take_success());
}

TEST_CASE("fencer: a device that has called a running node off is tried last", "[fencing][PM28]") {
  FencerBench bench;
  bench.levels.push_back({2, {DeviceStep{.device = "psu", .agent = "fence_apc", .plug = {}, .parameters = {}}}});
  bench.fencer.power_states().distrust({"vmfence"});
  bench.want();
  const auto first = bench.call();
  CHECK(first.agent == "fence_apc");
  bench.end(first, 1);
  CHECK(bench.call().agent == "fence_xvm");
}

TEST_CASE("fencer: the cause tells when it is due and how many devices are asked first", "[fencing][L9]") {
  FencerBench bench;
  bench.levels[0].steps[0].delay_base = 2s;
  bench.levels[0].steps.push_back(bench.levels[0].steps[0]);
  SECTION("favoured") {
    bench.want();
    const auto notes = bench.fencer.take_notes();
    REQUIRE(notes.front().kind == FencerNote::Kind::cause);
    CHECK(notes.front().delay == 2s);
    CHECK(notes.front().asked == 0);
  }
  SECTION("the other one is favoured") {
    bench.go_second(5s);
    bench.want();
    CHECK(bench.fencer.take_notes().front().delay == 7s);
  }
  SECTION("an administrator waits for nothing") {
    bench.request.cause = CauseKind::administrator;
    bench.want();
    CHECK(bench.fencer.take_notes().front().delay == 0s);
  }
  SECTION("both supplies are asked") {
    bench.go_second(0s);
    bench.want();
    CHECK(bench.fencer.take_notes().front().asked == 2);
  }
}

namespace {

/// A machine with two power supplies.
struct TwoSupplies : FencerBench {
  TwoSupplies() {
    const DeviceStep psu1{.device = "psu1", .agent = "fence_apc", .plug = {}, .parameters = {{"plug", "1"}}};
    const DeviceStep psu2{.device = "psu2", .agent = "fence_apc", .plug = {}, .parameters = {{"plug", "2"}}};
    levels = {{1, {psu1, psu2}}};
  }
  /// The agent that is called now, perhaps after another one was killed, with the plug.
  RunFenceAgent next(Duration by = Duration{0}) {
    const auto requests = advance(by);
    REQUIRE_FALSE(requests.empty());
    REQUIRE(std::holds_alternative<RunFenceAgent>(requests.back()));
    return std::get<RunFenceAgent>(requests.back());
  }
  void expect(const std::string& what, std::int32_t code) {
    const auto call = next();
    CHECK(call.action + " " + call.parameters.at("plug") == what);
    end(call, code);
  }
};

}  // namespace

TEST_CASE("fencer: both supplies must be off at the same moment", "[fencing][S7]") {
  TwoSupplies bench;
  bench.want();
  bench.expect("off 1", 0);
  bench.expect("status 1", 2);
  bench.expect("off 2", 0);
  bench.expect("status 2", 2);
  CHECK_FALSE(bench.fencer.take_success());
  SECTION("they are") {
    bench.expect("status 1", 2);
    CHECK(bench.fencer.take_success());
  }
  SECTION("the first one is the machine's own management board, and has no power any more") {
    bench.expect("status 1", 1);
    CHECK(bench.fencer.take_success());
  }
  SECTION("duet-execd goes while the first one is asked again") {
    static_cast<void>(bench.next());
    bench.fencer.executor_lost(bench.now);
    CHECK_FALSE(bench.fencer.take_success());
  }
  SECTION("the first one was switched on meanwhile: the machine has run all the time") {
    bench.expect("status 1", 0);
    CHECK_FALSE(bench.fencer.take_success());
    bench.now = bench.now + 1s;
    bench.expect("off 1", 0);
  }
}

TEST_CASE("fencer: a supply that may still be switched on has to say that it is off", "[fencing][S7]") {
  TwoSupplies bench;
  bench.want();
  bench.expect("off 1", 0);
  bench.want_nothing();
  CHECK(bench.next().action == "on");
  bench.want();
  bench.expect("off 1", 0);
  const Duration since = GENERATE(0s, 60s);
  bench.now = bench.now + since;
  bench.expect("status 1", 2);
  bench.expect("off 2", 0);
  bench.expect("status 2", 2);
  bench.expect("status 1", 1);
  CHECK(bench.fencer.take_success().has_value() == (since == 60s));  // the time-out of that agent
}

TEST_CASE("fencer: who asks for off is not answered by a reboot", "[fencing][S8][S21]") {
  FencerBench bench;
  bench.request.cause = CauseKind::administrator;
  bench.want();
  SECTION("that is under way") {
    bench.request.action = FenceAction::off;
    bench.want();
    bench.switch_off();
  }
  SECTION("whose 'on' is to be tried again") {
    bench.switch_off();
    bench.end(bench.call(), 1);
    bench.request.action = FenceAction::off;
    bench.want();
    bench.switch_off();
  }
  CHECK(bench.fencer.take_success());
  CHECK(bench.advance(60s).empty());
}

TEST_CASE("fencer: supplies of a node that is to stay off are not switched on when it is confirmed", "[fencing]") {
  TwoSupplies bench;
  bench.request.action = FenceAction::off;
  bench.want();
  bench.expect("off 1", 0);
  bench.expect("status 1", 2);
  bench.expect("off 2", 1);
  bench.fencer.target_is_down();
  bench.want_nothing();
  CHECK(bench.advance(60s).empty());
}

TEST_CASE("fencer: a fencing that is cancelled leaves no supply switched off", "[fencing]") {
  TwoSupplies bench;
  bench.want();
  bench.expect("off 1", 0);
  bench.expect("status 1", 2);
  SECTION("the target is back") {
    static_cast<void>(bench.next());
    bench.want_nothing();
    bench.expect("on 1", 0);
    bench.expect("on 2", 0);  // its agent was killed: who knows what it has done
    CHECK(bench.advance(60s).empty());
  }
  SECTION("the target has booted again, by the second one") {
    bench.fencer.newer_boot_appeared();
    bench.expect("on 1", 0);
    CHECK(bench.advance(60s).empty());
  }
  SECTION("it boots again meanwhile") {
    bench.want_nothing();
    const auto on = bench.next();
    bench.fencer.newer_boot_appeared();
    CHECK(bench.advance().empty());
    bench.end(on, 0);
  }
  SECTION("after a failure, while the next try is awaited") {
    bench.expect("off 2", 1);
    CHECK(bench.advance().empty());
    bench.want_nothing();
    bench.expect("on 1", 0);
    bench.expect("on 2", 0);
  }
  SECTION("another cause arises before it is on again: off comes first, and on after that") {
    bench.want_nothing();
    const auto on = bench.next();
    CHECK(on.action == "on");
    bench.want();
    const auto requests = bench.advance();
    REQUIRE(requests.size() == 2);
    CHECK(std::get<CancelRun>(requests[0]).run == on.run);
    CHECK(std::get<RunFenceAgent>(requests[1]).action == "off");
    bench.want_nothing();
    bench.expect("on 1", 0);
    CHECK(bench.advance(60s).empty());
  }
}

TEST_CASE("fencer: after a level that failed its supplies are switched on, too", "[fencing]") {
  TwoSupplies bench;
  bench.levels.push_back(FencerBench{}.levels[0]);
  bench.want();
  bench.expect("off 1", 0);
  bench.expect("status 1", 2);
  bench.expect("off 2", 1);
  bench.switch_off();
  CHECK(bench.fencer.take_success());
  bench.want_nothing();
  const auto on = bench.next();
  CHECK(on.agent == "fence_xvm");
  bench.end(on, 0);
  bench.expect("on 1", 0);
  bench.expect("on 2", 0);
  CHECK(bench.advance(60s).empty());
}
