// SPDX-License-Identifier: Apache-2.0
// Which outages are moves, and which records describe the same outage.
#include "core/model/reports/outage_record.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("outage record: a move is an outage that ends or fails on another node", "[model]") {
  OutageRecord outage{.cause = {MoveCause::command, "standby"}, .from = "a", .to = "b", .lasted_ms = 1250};
  CHECK(outage_text(outage) == "is down: standby");
  outage.failed_on = "b";
  CHECK(outage_text(outage) == "moved from a to b, where its start failed: standby");
  outage.state = OutageRecord::State::served;
  CHECK(outage_text(outage) == "moved from a to b, away for 1.250s: standby");
  outage.to = "a";
  CHECK(outage_text(outage) == "served again on a after its start failed on b, away for 1.250s: standby");
  CHECK(move_text(*move_of(outage)) == "moved from b to a, away for 1.250s: its start failed on b");
  outage.failed_on.clear();
  CHECK_FALSE(move_of(outage));
}

TEST_CASE("outage record: one that begins at the end of another is a new one", "[model]") {
  const OutageRecord first{.service = "web", .down_ms = 1000, .lasted_ms = 500};
  CHECK(first.overlaps({.service = "web", .down_ms = 1499, .lasted_ms = 500}));
  CHECK_FALSE(first.overlaps({.service = "web", .down_ms = 1500, .lasted_ms = 500}));
  CHECK_FALSE(first.overlaps({.service = "db", .down_ms = 1000, .lasted_ms = 500}));
}

}  // namespace duet
