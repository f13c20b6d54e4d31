// SPDX-License-Identifier: Apache-2.0
// Which calls a node makes for its own ports on fabric devices.
#include "core/fencing/unfencer.hpp"

#include "tests/catch.hpp"

using namespace duet;

namespace {

using Mode = Unfencer::Mode;

DeviceStep own_port(const std::string& plug) {
  return {.device = "san", .agent = "fence_brocade", .plug = plug, .parameters = {{"plug", plug}}};
}

struct PortBench {
  PortBench() { unfencer.follow(level.steps); }
  /// Ends the next call with `code` and returns it as "on 1"; empty if there is none.
  std::string answer(Mode mode, std::int32_t code, Duration after = Duration{0}) {
    now = now + after;
    const auto requests = unfencer.advance(mode, "server1", now, next_run);
    if (requests.empty()) return {};
    const auto& call = std::get<RunFenceAgent>(requests.back());
    OpOutcome outcome;
    outcome.exit_code = code;
    CHECK(unfencer.ended(call.run, outcome, now));
    return call.action + " " + call.parameters.at("plug");
  }
  void open_both() {
    CHECK(answer(Mode::unfence, 0) == "on 1");
    CHECK(answer(Mode::unfence, 0) == "on 2");
  }

  DeviceLevel level{1, {own_port("1"), own_port("2")}};
  Unfencer unfencer;
  Instant now{100s};
  std::uint64_t next_run = 1;
};

}  // namespace

TEST_CASE("unfencer: each port is opened once, and a failure is retried after a pause", "[fencing]") {
  PortBench bench;
  CHECK(bench.answer(Mode::rest, 0).empty());
  CHECK(bench.answer(Mode::watch, 0).empty());
  CHECK(bench.answer(Mode::unfence, 1) == "on 1");
  CHECK(bench.answer(Mode::unfence, 0) == "on 2");
  CHECK(bench.answer(Mode::unfence, 0).empty());
  CHECK_FALSE(bench.unfencer.is_done());
  CHECK(bench.unfencer.error_of("san") == "the agent exited with code 1");
  CHECK(bench.answer(Mode::unfence, 0, 1s) == "on 1");
  CHECK(bench.unfencer.is_done());
  bench.unfencer.follow({own_port("1"), own_port("3")});
  CHECK(bench.answer(Mode::unfence, 0) == "on 3");
  CHECK(bench.answer(Mode::unfence, 0, 1h).empty());
}

TEST_CASE("unfencer: an `on` is killed when the node may no longer unfence itself", "[fencing][S1]") {
  PortBench bench;
  const auto run =
      std::get<RunFenceAgent>(bench.unfencer.advance(Mode::unfence, "", bench.now, bench.next_run).at(0)).run;
  CHECK(std::get<CancelRun>(bench.unfencer.advance(Mode::watch, "", bench.now, bench.next_run).at(0)).run == run);
  CHECK_FALSE(bench.unfencer.ended(run, {}, bench.now));
}

TEST_CASE("unfencer: a node is cut off only when every port of a level says so", "[fencing]") {
  PortBench bench;
  bench.open_both();
  CHECK(bench.answer(Mode::watch, 2) == "status 1");
  CHECK(bench.answer(Mode::watch, 1) == "status 2");
  CHECK_FALSE(bench.unfencer.is_cut_by(bench.level));
  CHECK(bench.answer(Mode::watch, 2, 1s) == "status 1");
  CHECK(bench.answer(Mode::watch, 2) == "status 2");
  CHECK(bench.unfencer.is_cut_by(bench.level));
  CHECK(bench.answer(Mode::unfence, 0, 1s).empty());  // only recheck() allows a second `on`
}

TEST_CASE("unfencer: a recheck opens only what is closed", "[fencing]") {
  PortBench bench;
  bench.open_both();
  bench.unfencer.recheck();
  CHECK(bench.answer(Mode::unfence, 0) == "status 1");
  CHECK(bench.answer(Mode::unfence, 2) == "status 2");
  CHECK_FALSE(bench.unfencer.is_done());
  CHECK(bench.answer(Mode::unfence, 0) == "on 2");
  CHECK(bench.unfencer.is_done());
}
