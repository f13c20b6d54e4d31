// SPDX-License-Identifier: Apache-2.0
// Which value of a node attribute counts.
#include "core/model/state/node_attributes.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("node attributes: transient hides permanent, which hides the configured value", "[model]") {
  ClusterConfig config = valid_config();
  config.nodes[0].attributes["a"] = "configured";
  const Node& node = config.nodes[0];
  ClusterState state;
  state.nodes[node.id].incarnation.boot = BootId{"now"};
  const auto write = [&](AttributeKind kind, const char* value, std::uint64_t clock, const char* boot) {
    return merge_attribute(state, {{kind, node.id, "a"}, value, {1, clock, node.id}, BootId{boot}});
  };
  REQUIRE(write(AttributeKind::hidden, "private", 1, "now"));
  CHECK(node_attribute(config, state, node, "a") == "configured");
  REQUIRE(write(AttributeKind::permanent, "permanent", 3, ""));
  CHECK_FALSE(write(AttributeKind::permanent, "older", 2, ""));
  CHECK_FALSE(write(AttributeKind::transient, "of another boot", 4, "before"));
  CHECK(node_attribute(config, state, node, "a") == "permanent");
  REQUIRE(write(AttributeKind::transient, "transient", 5, "now"));
  CHECK(node_attributes(state, node) == Attributes{{"a", "transient"}});
  CHECK(node_attribute(config, state, node, "#uname") == "server1");
}

TEST_CASE("node attributes: the survivor of a fencing beats a higher clock", "[model]") {
  CHECK(AttributeStamp{2, 1, NodeId{4}} > AttributeStamp{1, 9, NodeId{1}});
  CHECK(AttributeStamp{1, 1, NodeId{1}} > AttributeStamp{1, 1, NodeId{4}});
}

}  // namespace duet::test
