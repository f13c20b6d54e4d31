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

}  // namespace duet
