// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/config/failed_stops.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("failed stops: only the marks of this boot count, and only a change is written", "[node]") {
  Rig rig;
  node::FailedStopLedger& ledger = rig.config.failed_stops;
  StoreImage stored;
  stored.stop_failed = {{"R", BootId{"b1"}, true}, {"old", BootId{"b0"}, true}};
  ledger.load(stored);
  ledger.on_boot_known();
  CHECK(ledger.resources() == std::set<ObjectId>{"R"});
  ledger.set("R", true);
  CHECK(rig.commands<Persist>().empty());
  ledger.set("R", false);
  CHECK_FALSE(std::get<StoreStopFailed>(rig.commands<Persist>().at(0).records.at(0)).failed);
}

}  // namespace duet::test
