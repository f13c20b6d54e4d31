// SPDX-License-Identifier: Apache-2.0
// The settings that are restored when a temporary stop ends.
#include "core/model/config/temporary_stop.hpp"
#include "tests/unit/core/admin/sample.hpp"

namespace duet::test {

namespace {

ClusterConfig after_temporary_stop(const ClusterConfig& config) {
  return apply_edits(config, end_of_temporary_stops(config, {"solo"}), false).value();
}

}  // namespace

TEST_CASE("temporary stops: the earlier role returns, unless somebody has disabled the resource since", "[admin]") {
  ClusterConfig config = sample();
  config.primitives.back().meta = {{temporary_stop_name, "1:ab:7:Started"}, {"target-role", temporarily_stopped}};
  CHECK(after_temporary_stop(config).primitive("solo")->meta == Attributes{{"target-role", "Started"}});
  CHECK(end_of_temporary_stops(config, {"VIP"}).empty());
  config.primitives.back().meta["target-role"] = "Stopped";
  CHECK(after_temporary_stop(config).primitive("solo")->meta == Attributes{{"target-role", "Stopped"}});
}

TEST_CASE("temporary stops: only the command's own ban is removed", "[admin]") {
  ClusterConfig config = sample();
  config.primitives.back().meta = {{temporary_stop_name, "1:ab:7:"}};
  const LocationConstraint by_hand{"cli-ban-solo-on-server4", "solo", NodeId{4}, Score::minus_infinity(), 1h};
  config.locations = {{"cli-ban-solo-on-server1-restart", "solo", NodeId{1}, Score::minus_infinity(), 1h}, by_hand};
  CHECK(after_temporary_stop(config).locations == std::vector{by_hand});
}

}  // namespace duet::test
