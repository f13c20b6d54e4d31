// SPDX-License-Identifier: Apache-2.0
// StateWriter: the prepared entry and fence devices.
#include "tests/unit/core/state/joined.hpp"

namespace duet::state_test {

TEST_CASE("writer: a device report is a change only if it differs from the last one", "[state]") {
  Joined pair;
  const auto changes = [&](NodeId node, bool healthy) {
    pair.writer.note_device_seen("F", node, {healthy, 7, "", {}});
    return std::exchange(pair.changed, false);
  };
  CHECK(changes(n1, true));
  CHECK_FALSE(changes(n1, true));
  CHECK(changes(n4, true));
  CHECK(changes(n1, false));
  CHECK(pair.writer.verify_device("F"));
  CHECK_FALSE(pair.writer.verify_device("F"));
  pair.writer.forget_deleted_devices(pair.config);
  CHECK(pair.state.devices.empty());
}

TEST_CASE("writer: a node acknowledges a prepared entry once", "[state]") {
  Joined pair;
  pair.writer.prepare({{}, n1, 1, {}});
  for (const NodeId id : {n4, n1, n4}) pair.writer.acknowledge_prepared(id);
  CHECK(pair.writer.take_prepared().acked == std::vector{n4, n1});
  CHECK_FALSE(pair.state.prepared);
}

}  // namespace duet::state_test
