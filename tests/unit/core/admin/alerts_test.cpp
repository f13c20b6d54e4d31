// SPDX-License-Identifier: Apache-2.0
// Edits of alerts.
#include "core/admin/admin.hpp"
#include "tests/catch.hpp"

using namespace duet;

namespace {

ClusterConfig with_two_alerts() {
  return *apply_edits({}, {SetAlert{{"b", "/b"}}, SetAlert{{"a", "/a"}}});
}

}  // namespace

TEST_CASE("alerts: they are kept in the order of their ids, replaced and deleted", "[admin]") {
  const ClusterConfig config = with_two_alerts();
  CHECK(config.alerts == std::vector<Alert>{{"a", "/a"}, {"b", "/b"}});
  CHECK(apply_edit(config, SetAlert{{"a", "/a"}}).error().code == Errc::unchanged);
  CHECK(apply_edit(config, SetAlert{{"a", "/c"}})->alerts == std::vector<Alert>{{"a", "/c"}, {"b", "/b"}});
  CHECK(apply_edit(config, SetAlert{{"a", "c"}}).error().code == Errc::invalid_argument);
  CHECK(apply_edit(config, DeleteAlerts{{"a"}})->alerts == std::vector<Alert>{{"b", "/b"}});
  CHECK(apply_edit(config, DeleteAlerts{{"a", "c"}}).error().code == Errc::not_found);
}

TEST_CASE("alerts: the edits between two configurations include them, and only if they differ", "[admin]") {
  const ClusterConfig from = with_two_alerts();
  ClusterConfig to;
  to.alerts = {{"c", "/c"}, {"a", "/a", "changed"}};
  CHECK(same_objects(*apply_edits(from, *edits_between(from, to)), to));
  CHECK(edits_between(from, from)->empty());
}

TEST_CASE("alerts: no property changes one, although it is stored as a property", "[admin]") {
  for (const char* value : {"", "0a0161"})
    CHECK_FALSE(apply_edit(with_two_alerts(), SetAttributes{AttributeScope::properties, {{"#alert.a", value}}}));
}
