// SPDX-License-Identifier: Apache-2.0
// What the health says of trackers and notify scripts.
#include "tests/unit/core/health/served_pair.hpp"

namespace duet {

TEST_CASE_METHOD(ServedPair, "script reports: each fault is one reason", "[health]") {
  const auto write = [&](NodeId node, const char* name, const char* value) {
    view.state.attributes[{AttributeKind::transient, node, name}].in_force = value;
  };
  view.effective.primitives.back().meta = {{"tracker-up", "weight=0"}, {"notify-scripts", "any=tell"}};
  for (const NodeId node : {a, b}) write(node, "tracker:db:up", "passes");
  CHECK(found().empty());
  write(b, "tracker:db:up", GENERATE("fails: why", "passes; it cannot run: why"));
  write(a, "notify:db", "the notify script tell for MASTER failed");
  CHECK(found() == Found{"notify_failed db@a", "tracker_failing db@b"});
  view.effective.properties["run-notify-scripts"] = "false";
  CHECK(found().back() == "config_doubtful run-notify-scripts@");
}

}  // namespace duet
