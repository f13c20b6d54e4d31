// SPDX-License-Identifier: Apache-2.0
// Exactly one of two nodes is favoured, whoever asks.
#include "core/policy/favoured.hpp"

#include "tests/unit/core/policy/helpers.hpp"

using namespace duet;
using duet::test::Scene;

namespace {

std::string winner(const Scene& scene) {
  const auto one = favoured(scene.input.config, scene.input.state, NodeId{1}, NodeId{4});
  const auto other = favoured(scene.input.config, scene.input.state, NodeId{4}, NodeId{1});
  CHECK(one.node == other.node);
  CHECK(one.why == other.why);
  return std::string{to_string(one.why.reason)} + " " + scene.input.config.node_name(one.node);
}

}  // namespace

TEST_CASE("favoured: the node whose resources weigh more, of equals the lower id", "[policy]") {
  CHECK(winner(Scene{"primitive A\n"}) == "lowest_id server1");
  CHECK(winner(Scene{"primitive A\non A server4 running may-run\n"}) == "priority server4");
  CHECK(winner(Scene{"primitive A priority=5\nprimitive B\nprimitive C\non A server1 running may-run\n"
                     "on B server4 running may-run\non C server4 running may-run\n"}) == "priority server1");
}
