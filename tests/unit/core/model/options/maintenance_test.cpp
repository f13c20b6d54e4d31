// SPDX-License-Identifier: Apache-2.0
// What is left alone, and where.
#include "core/model/options/maintenance.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

using namespace duet;

TEST_CASE("maintenance: of the cluster, a node, a group or a resource", "[model]") {
  ClusterConfig config = test::valid_config();
  const auto left_alone = [&](const char* id, NodeId node) {
    return is_left_alone(config, cluster_options(config), id, node);
  };
  const NodeId one{1};
  const NodeId four{4};
  CHECK_FALSE(left_alone("A", one));
  SECTION("the cluster's is for all that is configured") {
    config.properties["maintenance-mode"] = "true";
    CHECK(left_alone("A", one));
    CHECK_FALSE(left_alone("deleted", one));
  }
  SECTION("a node's ends at that node") {
    config.nodes[0].attributes["maintenance"] = "on";
    CHECK(left_alone("A", one));
    CHECK_FALSE(left_alone("A", four));
  }
  SECTION("a group's is for its members") {
    config.groups[0].meta["maintenance"] = "true";
    CHECK(left_alone("C", four));
    CHECK_FALSE(left_alone("A", four));
  }
  SECTION("not managed") {
    config.primitives[0].meta["is-managed"] = "false";
    CHECK(left_alone("A", four));
  }
}
