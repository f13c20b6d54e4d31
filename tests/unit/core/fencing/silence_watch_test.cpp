// SPDX-License-Identifier: Apache-2.0
// A power-off through a dead device is aborted within seconds, while a slow device still fences.
#include "fencer_support.hpp"

namespace duet::test {

namespace {

struct TwoLevelFencer : FencerBench {
  explicit TwoLevelFencer(Duration answer_time = 20ms) {
    levels.push_back({2, {DeviceStep{.device = "pdu", .agent = "fence_apc", .plug = {}, .parameters = {}}}});
    fencer.power_states().know_answer_time("vmfence", answer_time);
  }
  void time_out(const RunFenceAgent& asked) {
    now = now + asked.timeout;
    end(asked, 0, OpStatus::timed_out);
  }
  /// Lets the first level time out. Returns the power-off of the second level.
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

/// The preferred survivor has lost its peer and its only device together. Its first power-off has been aborted.
struct CutOffFencer : FencerBench {
  Instant lost = now;
  RunFenceAgent off;
  RunFenceAgent query;

  CutOffFencer() {
    fencer.power_states().know_answer_time("vmfence", 300ms);
    lose({.has_lower_id = true, .favoured = true});
    off = call();
    const auto beside = call(1s);
    now = now + beside.timeout;
    end(beside, 0, OpStatus::timed_out);
    const auto requests = advance();
    REQUIRE(requests.size() == 2);
    CHECK(std::get<CancelRun>(requests[0]).run == off.run);
    query = std::get<RunFenceAgent>(requests[1]);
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
  bench.time_out(bench.call(1s));
  CHECK(bench.advance(30s).empty());  // the last level has its whole timeout
}

TEST_CASE("fencer silence: a power-off is timed only if its device has answered meanwhile", "[fencing][LD3]") {
  FencerBench bench;
  bench.fencer.power_states().know_answer_time("vmfence", 20ms);
  bench.request.cause = CauseKind::administrator;
  bench.want();
  const auto off = bench.call();
  const auto beside = bench.call(1s);
  bool counts = false;
  SECTION("the query is answered") {
    bench.end(beside, 0);
    counts = true;
  }
  SECTION("it times out, which does not end an order that has no window") {
    bench.now = bench.now + beside.timeout;
    bench.end(beside, 0, OpStatus::timed_out);
  }
  SECTION("it is still open") {}
  CHECK(bench.advance(3s).empty());
  static_cast<void>(bench.fencer.take_notes());
  bench.end(off, 0);
  const std::vector<FencerNote> notes = bench.fencer.take_notes();
  REQUIRE(notes.at(0).ok);
  CHECK((notes[0].timed_outlet != 0) == counts);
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
  TwoLevelFencer bench{4s};
  bench.go_second(4s);
  bench.want();
  bench.time_out(bench.call());
  bench.time_out(bench.call(500ms));
  CHECK(bench.call(2s).timeout == 60s);
  TwoLevelFencer without_race{4s};
  without_race.want();
  static_cast<void>(without_race.call());
  CHECK(without_race.call(1s).timeout == 12s);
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

TEST_CASE("fencer silence: a device that answers after its order was ended gets its whole timeout", "[fencing][TM6]") {
  TwoLevelFencer bench;
  bench.want();
  bench.end(bench.give_way(), 1);
  bench.end(bench.call(), 0);
  const auto off = bench.call();
  CHECK(off.action == "off");
  CHECK(bench.advance(59s).empty());
  bench.end(off, 0);
}

TEST_CASE("fencer silence: nothing is asked beside a power-off whose agent has no status", "[fencing]") {
  TwoLevelFencer bench;
  bench.fencer.know_agent("fence_xvm", {.actions = {"off"}});
  bench.want();
  CHECK(bench.call().timeout == 60s);
  CHECK(bench.advance(59s).empty());
}

TEST_CASE("fencer silence: a power-off does not give way to a level that has called a running node off", "[fencing]") {
  TwoLevelFencer bench;
  bench.fencer.power_states().distrust({"pdu"});
  bench.want();
  CHECK(bench.call().timeout == 60s);
  bench.time_out(bench.call(1s));
  CHECK(bench.advance(50s).empty());
}

TEST_CASE("fencer silence: only an order of fence_sbd outlasts its window unwatched", "[fencing][S5]") {
  const bool is_sbd = GENERATE(true, false);
  FencerBench bench;
  DeviceStep& step = bench.levels.at(0).steps.at(0);
  step.resets = GENERATE(true, false);
  if (is_sbd) step.agent = "fence_sbd";
  bench.lose({.has_lower_id = true, .favoured = true});
  CHECK(bench.call().timeout == 60s);
  CHECK(bench.advance(1s).empty() == is_sbd);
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

TEST_CASE("fencer silence: an unanswered order ends with its window, and none follows", "[fencing][S5][TM10]") {
  CutOffFencer bench;
  CHECK(bench.now == bench.lost + 2500ms);
  CHECK_FALSE(bench.fencer.ended(bench.off.run, {}, bench.now));
  for (int round = 0; round < 5; ++round) {
    CHECK(bench.query.action == "status");
    for (int second = 0; second < 20; ++second) REQUIRE(bench.advance(1s).empty());
    bench.end(bench.query, 1);  // the agent has given up
    bench.query = bench.call();
  }
  CHECK(bench.fencer.progress(bench.now)->attempts > 5);
  bench.want_nothing();
  CHECK(std::get<CancelRun>(bench.advance().at(0)).run == bench.query.run);
}

TEST_CASE("fencer silence: when the next order follows an ended one", "[fencing][S5][L5][TM11]") {
  CutOffFencer bench;
  SECTION("the target runs: it gets a delay to rejoin, and then an own window must come") {
    bench.now = bench.lost + 9s;
    bench.end(bench.query, 0);
    CHECK(bench.next_off().timeout == 60s);
    CHECK(bench.now == bench.lost + 20s);
    CHECK(bench.advance(59s).empty());
  }
  SECTION("the ended order has struck: at once, because only a new order is evidence") {
    bench.end(bench.query, 2);
    CHECK_FALSE(bench.fencer.take_success());
    CHECK(bench.call().action == "off");
  }
  SECTION("the query fails promptly: in the next window, and watched again") {
    bench.end(bench.query, 1);
    static_cast<void>(bench.next_off());
    CHECK(bench.now == bench.lost + 10s);
    CHECK(bench.call(1s).action == "status");
  }
  SECTION("the device has become too slow for the queries of the wait: with its whole timeout") {
    bench.end(bench.query, 0);
    bench.end(bench.call(5s), 0, OpStatus::timed_out);
    bench.end(bench.call(1500ms), 0, OpStatus::timed_out);
    CHECK(bench.next_off().timeout == 60s);
    CHECK(bench.advance(59s).empty());
  }
  SECTION("its address is corrected: in the next window") {
    bench.levels[0].steps[0].parameters["ip"] = "192.0.2.9";
    bench.now = bench.lost + 10s;
    bench.fencer.retry_now(bench.now);
    bench.want();
    CHECK(std::get<RunFenceAgent>(bench.advance().at(1)).action == "off");
  }
  SECTION("an administrator asks: at once") {
    bench.request.cause = CauseKind::administrator;
    bench.fencer.retry_now(bench.now);
    bench.want();
    CHECK(std::get<RunFenceAgent>(bench.advance().at(1)).action == "off");
  }
}

TEST_CASE("fencer silence: a query does not keep the order from a device with one session", "[fencing][L5]") {
  FencerBench bench;
  bench.levels[0].steps[0].agent_delay = 2s;
  bench.lose({.favoured = true});
  const auto off = bench.call();
  CHECK(bench.fencer.next_wakeup() == bench.now + 3s);
  const auto beside = bench.call(3s);
  bench.end(off, 1);
  CHECK(std::get<CancelRun>(bench.advance().at(0)).run == beside.run);
  static_cast<void>(bench.next_off());
  CHECK(bench.advance(59s).empty());
}

TEST_CASE("fencer silence: no health check lets an order last into the window of the peer", "[fencing][S5]") {
  const auto [checks, ends] = GENERATE(values<std::pair<std::vector<Duration>, Duration>>(
      {{{300ms, 9s}, 2500ms}, {{1s}, 4s}, {{9s}, 4500ms}, {{}, 2500ms}}));
  FencerBench bench;
  for (const Duration took : checks) bench.fencer.power_states().know_answer_time("vmfence", took);
  bench.lose({.favoured = true});
  CHECK(bench.call().action == "off");
  CHECK(1s + bench.call(1s).timeout == ends);
}

TEST_CASE("fencer silence: a repeated query just before the deadline has its usual time", "[fencing][L1]") {
  FencerBench bench;
  bench.request.race = {
      .favoured = true, .loss = PeerLoss{bench.now, bench.now}, .delay = 13s, .contest = Contest::loss};
  bench.want();
  CHECK(bench.call().action == "off");
  const auto first = bench.call(1s);
  CHECK(1s + first.timeout == 6500ms);
  bench.end(first, 0);
  CHECK(bench.call(5s).timeout == 2s);
}

TEST_CASE("fencer silence: an order from before the loss ends with the first window", "[fencing][S5]") {
  FencerBench bench;
  if (GENERATE(true, false)) bench.levels.push_back(bench.levels.at(0));
  bench.request.cause = CauseKind::stop_failed;
  bench.want();
  const auto off = bench.call();
  static_cast<void>(bench.advance(1s));  // with a second level, a query is open at the loss
  const Instant lost = bench.now;
  bench.lose({.favoured = GENERATE(true, false)});
  static_cast<void>(bench.advance());
  REQUIRE(bench.fencer.next_wakeup());
  bench.now = *bench.fencer.next_wakeup();
  const auto query = bench.call();
  bench.now = bench.now + query.timeout;
  CHECK(bench.now == lost + 2500ms);
  SECTION("the device is silent") {
    bench.end(query, 0, OpStatus::timed_out);
    CHECK(std::get<CancelRun>(bench.advance().at(0)).run == off.run);
  }
  SECTION("the device answers, so the order goes on") {
    bench.end(query, 0);
    bench.want();
    CHECK(bench.advance(1s).empty());
    bench.end(off, 0);
  }
}

TEST_CASE("fencer silence: an order that was planned before the loss ends with the first window", "[fencing][S5]") {
  FencerBench bench;
  bench.levels[0].steps.push_back({.device = "pdu", .agent = "fence_apc", .plug = {}, .parameters = {}});
  bench.request.cause = CauseKind::stop_failed;
  bench.want();
  bench.end(bench.call(), 0);
  const auto verification = bench.call();
  const Instant lost = bench.now;
  bench.lose({.favoured = false});
  CHECK(bench.advance(500ms).empty());
  bench.end(verification, 2);
  CHECK(bench.call().agent == "fence_apc");
  const auto query = bench.call(800ms);
  CHECK(bench.now + query.timeout == lost + 2500ms);
}

}  // namespace duet::test
