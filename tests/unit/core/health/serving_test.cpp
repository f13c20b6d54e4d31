// SPDX-License-Identifier: Apache-2.0
// Resources that the cluster does not look after.
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "serving: each unmanaged resource is named, and a group once", "[health]") {
  for (Primitive& primitive : view.effective.primitives) primitive.meta["is-managed"] = "false";
  CHECK(found() == Found{"resource_unmanaged mariadb@", "resource_unmanaged db@"});
  view.effective.groups = {{"both", {"mariadb", "db"}, {}}};
  CHECK(found() == Found{"resource_unmanaged both@"});
  set("db", a, Activity::failed);
  CHECK(found() == Found{"resource_not_recovered db@a", "resource_unmanaged both@"});
  set("db", a, Activity::stopped);  // as after a reboot of its node, which leaves no record that it ran
  CHECK(found() == Found{"resource_not_recovered db@", "resource_unmanaged both@"});
}

TEST_CASE_METHOD(ServedPair, "serving: the fix removes the option where it is set", "[health]") {
  view.effective.groups = {{"both", {"mariadb", "db"}, {}}};
  view.effective.resource_defaults["is-managed"] = "false";
  CHECK(model().reasons.at(0).fix == "duet resource defaults update is-managed=");
  view.effective.resource_defaults.clear();
  for (Primitive& primitive : view.effective.primitives) primitive.meta["is-managed"] = "false";
  CHECK(model().reasons.at(0).fix == "duet resource manage mariadb && duet resource manage db");
  view.effective.primitives[0].meta["maintenance"] = "true";
  CHECK(model().reasons.at(0).fix == "duet resource meta mariadb maintenance=");
}

TEST_CASE_METHOD(ServedPair, "serving: a service in maintenance whose node is lost leads the reasons", "[health]") {
  const bool is_of_cluster = GENERATE(false, true);
  (is_of_cluster ? view.effective.properties["maintenance-mode"] : view.effective.nodes[1].attributes["maintenance"]) =
      "true";
  set("db", a, Activity::stopped);
  set("db", b, Activity::running);
  view.state.resources["db"].last_node = b;
  CHECK(model().health == Health::warning);
  lose(b);
  CHECK(model().health == Health::unknown);
  CHECK(model().reasons.front().text ==
        "db may be down: it ran on b, which is unreachable, and it is not taken over in maintenance");
  if (!is_of_cluster) return;
  view.state.nodes[b].unclean = false;
  view.state.resources["db"].on.erase(b);
  CHECK(model().health == Health::down);
  CHECK(model().reasons.front().text == "db runs on no node, and is not started in maintenance");
  view.state.resources["db"].last_node.reset();
  CHECK(model().health == Health::warning);
  CHECK(found().front() == "resource_not_recovered db@");
}

TEST_CASE_METHOD(ServedPair, "serving: disabled fencing does not hide that a failure would end a service", "[health]") {
  view.effective.properties["stonith-enabled"] = "false";
  view.effective.colocations = {{"apart", "db", "mariadb", Score::minus_infinity()}};
  set("db", a, Activity::stopped);
  set("db", b, Activity::running);
  CHECK(std::ranges::contains(found(), "resource_uncovered db@a"));
}

}  // namespace duet
