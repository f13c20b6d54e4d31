// SPDX-License-Identifier: Apache-2.0
// The slots of a fencing race, as tables.
#include "core/fencing/schedule.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("schedule: the wait of each slot", "[fencing][S5]") {
  struct Row {
    FenceRace race;
    Duration wait;
    std::optional<Duration> behind_one_host;
    Duration fallback;
  };
  const auto row = GENERATE(values<Row>({
      {{.favoured = true, .delay = 5s}, 0s, {}, 0s},
      {{.favoured = false, .delay = 5s}, 5s, 800ms, 0s},
      {{.has_lower_id = true, .delay = 5s}, 10s, 900ms, 0s},
      {{.has_lower_id = false, .delay = 5s}, 15s, 1s, 0s},
      {{.favoured = false, .delay = 7s, .delay_is_configured = true}, 7s, {}, 0s},
      {{.favoured = false, .delay = 5s, .devices = {2s, 3s}}, 7s, 2800ms, 3s},
      {{.has_lower_id = true, .delay = 5s, .devices = {2s, 3s}}, 14s, 4900ms, 6s},
      {{.favoured = false, .delay = 0s, .delay_is_configured = true, .devices = {2s, 3s}}, 0s, {}, 0s},
  }));
  FenceRace race = row.race;
  race.contest = Contest::loss;
  const Instant now{100s};
  CHECK(power_off_window(race, {.raised = now}).earliest == now + row.wait);
  CHECK(lets_peer_go_first(race, now) == (race.favoured != true));
  CHECK(power_off_window(race, {.raised = now, .proof = RaceProof::one_host}).earliest ==
        now + row.behind_one_host.value_or(row.wait));
  CHECK(pause_before(race, {.after = PowerOff::After::failed_level, .attempts = 1, .level = 1}) == row.fallback);
}

TEST_CASE("schedule: a wait that begins late still ends in a slot of this node", "[fencing][S5][PM11]") {
  struct Row {
    bool favoured;
    bool has_lower_id;
    Duration in_time_for;  ///< measured from the loss; negative if the loss itself was reported late
    Duration since_loss;
    Duration wait;
  };
  const auto row = GENERATE(values<Row>({
      {false, true, 3s, 4s, 1s},
      {true, true, 3s, 4s, 16s},
      {true, false, 3s, 4s, 11s},
      {true, false, -1s, 0s, 15s},
      {false, false, 3s, 11s, 14s},
      {false, true, 3s, 61s, 9s},
  }));
  const Instant lost{100s};
  const Instant now = lost + row.since_loss;
  FenceRace race{row.has_lower_id, row.favoured, PeerLoss{lost, lost + row.in_time_for}, 5s};
  race.contest = Contest::loss;
  CHECK(lets_peer_go_first(race, now));
  for (const RaceProof proof : {RaceProof::none, RaceProof::one_host}) {
    CHECK(power_off_window(race, {.raised = now, .proof = proof}).earliest == now + row.wait);
  }
}

}  // namespace duet
