// SPDX-License-Identifier: Apache-2.0
// The budget of the status queries, and the one rule by which their answers are trusted.
#include "core/fencing/power_states.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("power states: each reason has a budget of its own", "[fencing]") {
  using AskedFor = PowerStates::Reason;
  PowerStates states;
  Instant now{100s};
  for (const Duration gap : {1s, 1s, 8s, 10s}) {
    states.spend(AskedFor::overdue, now);
    CHECK(states.next_allowed(AskedFor::overdue) == now + gap);
    now = now + gap;
  }
  CHECK(states.next_allowed(AskedFor::wait) < Instant{100s});
}

TEST_CASE("power states: an answer counts once, for the reason that asked", "[fencing][S5]") {
  using AskedFor = PowerStates::Reason;
  const AskedFor reason = GENERATE(AskedFor::notice, AskedFor::overdue, AskedFor::wait);
  const bool from_duet_virtd = GENERATE(false, true);
  const bool refuted = GENERATE(false, true);
  PowerStates states;
  const DeviceStep step{
      .device = "vm", .agent = {}, .plug = {}, .parameters = {}, .off_trust = OffTrust::from_duet_virtd};
  CHECK(states.ask(reason, step, "server4", 7).timeout == (reason == AskedFor::overdue ? 60s : 1s));
  if (refuted) states.distrust({"vm"});
  OpOutcome off;
  off.exit_code = 2;
  CHECK_FALSE(states.read(AskedFor::order, 7, off, true));
  const bool trusted = states.read(reason, 7, off, from_duet_virtd) == PowerStates::Reading::off;
  CHECK(trusted == (from_duet_virtd && !refuted));
  CHECK(states.drop(reason).empty());
}

}  // namespace duet
