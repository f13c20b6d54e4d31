// SPDX-License-Identifier: Apache-2.0
// The budget of the status queries, and the one rule by which their answers are trusted.
#include "core/fencing/power_states.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("power states: each reason has a budget of its own", "[fencing]") {
  using Reason = PowerStates::Reason;
  PowerStates states;
  Instant now{100s};
  for (const Duration gap : {1s, 1s, 8s, 10s}) {
    states.spend(Reason::overdue, now);
    CHECK(states.next_allowed(Reason::overdue) == now + gap);
    now = now + gap;
  }
  CHECK(states.next_allowed(Reason::wait) < Instant{100s});
}

TEST_CASE("power states: an answer counts once, for the reason that asked", "[fencing][S5]") {
  using Reason = PowerStates::Reason;
  const Reason reason = GENERATE(Reason::notice, Reason::overdue, Reason::wait);
  const bool from_duet_virtd = GENERATE(false, true);
  const bool refuted = GENERATE(false, true);
  PowerStates states;
  const DeviceStep step{
      .device = "vm", .agent = {}, .plug = {}, .parameters = {}, .off_trust = OffTrust::from_duet_virtd};
  CHECK(states.ask(reason, step, "server4", 7).timeout == (reason == Reason::overdue ? 60s : 1s));
  if (refuted) states.distrust({"vm"});
  OpOutcome off;
  off.exit_code = 2;
  CHECK_FALSE(states.read(Reason::order, 7, off, true));
  const bool trusted = states.read(reason, 7, off, from_duet_virtd) == PowerStates::Reading::off;
  CHECK(trusted == (from_duet_virtd && !refuted));
  CHECK(states.drop(reason).empty());
}

}  // namespace duet
