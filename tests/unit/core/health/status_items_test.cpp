// SPDX-License-Identifier: Apache-2.0
// The states of resources and nodes.
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "status items: what ran on a lost node is unknown", "[health]") {
  set("db", a, Activity::stopped);
  CHECK(model().resources.at(1).items.at(0).role == RunState::stopped);
  set("db", b, Activity::running);
  CHECK(model().resources.at(1).items.at(0).role == RunState::started);
  lose(b);
  CHECK(model().resources.at(1).items.at(0).role == RunState::unknown);
  CHECK(model().resources.at(1).items.at(0).has(ItemFlag::unclean));
  CHECK(model().nodes.at(1).state == NodeCondition::unclean_offline);
}

TEST_CASE_METHOD(ServedPair, "status items: a node in standby shows whether it still runs something", "[health]") {
  for (Node& node : view.effective.nodes) node.attributes["standby"] = "on";
  CHECK(model().nodes.at(0).state == NodeCondition::standby_active);
  CHECK(model().nodes.at(1).state == NodeCondition::standby);
}

}  // namespace duet
