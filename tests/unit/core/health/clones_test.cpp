// SPDX-License-Identifier: Apache-2.0
// The health of a clone.
#include "core/model/reports/finding_codes.hpp"
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "clones: each missing instance is a reason, and the last one is an outage", "[health]") {
  view.effective.clones = {{"db-clone", "db", {}}};
  view.state.resources["db"].cloned = true;
  CHECK(found() == Found{"resource_stopped db@b"});
  CHECK(model().health == Health::warning);
  set("db", a, Activity::failed);
  CHECK(found() == Found{"resource_failed db@a", "resource_stopped db@b"});
  CHECK(model().health == Health::down);
}

TEST_CASE_METHOD(ServedPair, "clones: the health names the operation that runs, not the next promotion", "[health]") {
  view.effective.clones = {{"db-clone", "db", {{"promotable", "true"}}}};
  view.state.resources["db"].cloned = true;
  for (Node& node : view.effective.nodes) node.attributes["master-db"] = "10";
  set("db", b, Activity::running);
  const Action action = GENERATE(Action::demote, Action::stop);
  set("db", a, Activity::failed).pending.emplace().action = action;
  const std::vector<Finding> reasons = model().reasons;
  const auto reason = std::ranges::find(reasons, Code::not_promoted, &Finding::code);
  REQUIRE(reason != reasons.end());
  CHECK(reason->text == concat("db-clone is not promoted: the ", to_string(action), " of db on a is in progress"));
}

TEST_CASE_METHOD(ServedPair, "clones: the successor of a role is judged as after the loss of its node", "[health]") {
  view.effective.clones = {{"db-clone", "db", {{"promotable", "true"}}}};
  view.state.resources["db"].cloned = true;
  for (Node& node : view.effective.nodes) node.attributes["master-db"] = "10";
  set("db", a, Activity::running).promotion = Promotion::promoted;
  set("db", b, Activity::running);
  view.effective.colocations = {{"with", "db-clone", "mariadb", Score::infinity()}};
  view.effective.colocations.front().role = ResourceRole::promoted;
  CHECK(found() == Found{});
  view.effective.nodes[1].attributes["master-db"] = "-1";
  CHECK(found() == Found{"no_successor db-clone@b"});
}

}  // namespace duet
