// SPDX-License-Identifier: Apache-2.0
// Which resources take part in a move.
#include "core/model/state/move.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("move: what is tied and runs takes part until a failure", "[model]") {
  ClusterConfig config = valid_config();
  config.colocations = {{"c", "A", "G", Score::infinity()}};
  ClusterState state;
  for (const char* id : {"A", "B", "D"}) state.resources[id].on[NodeId{1}].activity = Activity::running;
  const auto moving = [&] {
    std::string ids;
    for (const auto& [id, resource] : state.resources) ids += resource.preferred ? id : "";
    return ids;
  };
  begin_move(config, state, "A", NodeId{4});
  CHECK(moving() == "AB");
  give_up_move(config, state, "B", NodeId{4});
  CHECK(moving().empty());
}

}  // namespace duet::test
