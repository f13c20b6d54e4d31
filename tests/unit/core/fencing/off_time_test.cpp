// SPDX-License-Identifier: Apache-2.0
// The time of a power-off, from the events.
#include "core/fencing/off_time.hpp"

#include "agent_kinds.hpp"
#include "tests/catch.hpp"

namespace duet::test {

namespace {

ClusterEvent powered_off(const char* device, std::int64_t took_ms, EventResult result = EventResult::ok) {
  return {.took_ms = took_ms,
          .kind = EventKind::fencing,
          .node = NodeId{4},
          .subject = device,
          .facts = EventFacts{EventAction::power_off, result}};
}

}  // namespace

TEST_CASE("off time: the longest successful power-off counts, without the agent's delay", "[fencing][S5]") {
  const ClusterConfig config = pair_with_device("fence_apc", {{"delay", "5"}});
  CHECK_FALSE(slowest_level(config, agent_kinds(), {}));
  const auto slowest = slowest_level(config, agent_kinds(),
                                     {powered_off("device", 8200), powered_off("device", 5100),
                                      powered_off("device", 60000, EventResult::failed), powered_off("gone", 9000)});
  REQUIRE(slowest);
  CHECK(slowest->text() == "device has needed up to 3.2 s to power server4 off");
  CHECK(shortest_safe_delay(slowest->took) == 7s);
  CHECK(shortest_safe_delay(2500ms) == 5s);
  CHECK(shortest_safe_delay(0s) == 1s);
}

TEST_CASE("off time: the supplies of a level add up", "[fencing][S5]") {
  ClusterConfig config = pair_with_device("fence_apc", {});
  config.devices.push_back({"second", "fence_apc", {}, {}, {}});
  config.levels = {{NodeId{4}, 1, {"device", "second"}}};
  const auto slowest = slowest_level(config, agent_kinds(), {powered_off("device", 1000), powered_off("second", 2000)});
  CHECK(slowest.value().text() == "device,second has needed up to 3.0 s to power server4 off");
}

TEST_CASE("off time: an agent that only waits for the end of a node tells nothing", "[fencing]") {
  const ClusterConfig config = pair_with_device(GENERATE("fence_sbd", "fence_kdump"), {});
  CHECK_FALSE(slowest_level(config, agent_kinds(), {powered_off("device", 10000)}));
}

}  // namespace duet::test
