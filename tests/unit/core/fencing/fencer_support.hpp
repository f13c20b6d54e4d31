// SPDX-License-Identifier: Apache-2.0
// A fencer with a clock and answers given by hand.
#pragma once

#include "core/fencing/fencer.hpp"
#include "tests/catch.hpp"

namespace duet::test {

struct FencerBench {
  Fencer fencer;
  Instant now{100s};
  std::uint64_t next_run = 1;
  std::vector<DeviceLevel> levels{
      {1,
       {DeviceStep{
           .device = "vmfence", .agent = "fence_xvm", .plug = {}, .parameters = {}, .off_trust = OffTrust::full}}}};
  FenceRequest request{NodeId{4}, "server4", BootId{"b4"}, CauseKind::lost, "it left", FenceAction::reboot};

  FencerBench() {
    for (const char* agent : {"fence_xvm", "fence_apc"}) {
      fencer.know_agent(agent, {.actions = {"on", "off", "reboot", "status"}});
    }
  }

  void go_second(Duration delay) { request.race = {.favoured = false, .delay = delay, .contest = Contest::silence}; }
  /// corosync has just lost the peer.
  void lose(FenceRace race) {
    race.loss = PeerLoss{now, now};
    race.delay = 5s;
    race.contest = Contest::loss;
    request.race = race;
    want();
  }
  void want() {
    fencer.want(
        request, [this] { return levels; }, now);
  }
  void want_nothing() { fencer.want(std::nullopt, {}, now); }
  std::vector<ExecRequest> advance(Duration by = Duration{0}) {
    now = now + by;
    auto requests = fencer.advance(now, next_run);
    fencer.check();
    return requests;
  }
  /// The one agent call that is made now.
  RunFenceAgent call(Duration by = Duration{0}) {
    const auto requests = advance(by);
    REQUIRE(requests.size() == 1);
    REQUIRE(std::holds_alternative<RunFenceAgent>(requests[0]));
    return std::get<RunFenceAgent>(requests[0]);
  }
  void end(const RunFenceAgent& call, std::int32_t code, OpStatus status = OpStatus::done) {
    OpOutcome outcome;
    outcome.status = status;
    outcome.exit_code = code;
    REQUIRE(fencer.ended(call.run, outcome, now));
  }
  /// Lets time pass until the next power-off. Each query on the way gets `state`.
  RunFenceAgent next_off(std::int32_t state = 0) {
    for (int turn = 0; turn < 100; ++turn) {
      for (const ExecRequest& one : advance()) {
        const auto& asked = std::get<RunFenceAgent>(one);
        if (asked.action == "off") return asked;
        end(asked, state);
      }
      now = std::max(now, fencer.next_wakeup().value_or(now));
    }
    FAIL("no power-off");
    return {};
  }
  /// off and verify, both good.
  void switch_off(Duration by = Duration{0}) {
    const auto off = call(by);
    REQUIRE(off.action == "off");
    end(off, 0);
    const auto status = call();
    REQUIRE(status.action == "status");
    end(status, 2);
  }
};

}  // namespace duet::test
