// SPDX-License-Identifier: Apache-2.0
// Calls the component directly; the tests on a Pair cover its part in the protocol.
#include "core/node/services/local_config.hpp"

#include "tests/unit/core/node/rig.hpp"

namespace duet::test {

TEST_CASE("local config: an override changes the effective configuration only", "[node]") {
  Rig rig;
  node::LocalConfig& config = rig.services.config;
  AdminRequest standby;
  standby.body = std::vector<ConfigEdit>{SetNodeAttributes{{n1}, {{"standby", "on"}}}};
  config.add_override(standby);
  config.refresh();
  CHECK(node_options(*config.effective().node(n1)).standby);
  CHECK_FALSE(node_options(*config.committed().node(n1)).standby);
  CHECK_FALSE(config.commit_obstacle());
  rig.state.nodes[n4].membership = Membership::absent;
  CHECK(config.commit_obstacle().value().code == Errc::no_quorum);
  rig.state.solo = true;
  CHECK_FALSE(config.commit_obstacle());
}

TEST_CASE("local config: in maintenance mode a refusal says that the lost node needs a fencing by hand", "[node]") {
  Rig rig;
  node::LocalConfig& config = rig.services.config;
  rig.state.nodes[n4].membership = Membership::absent;
  rig.state.nodes[n4].unclean = true;
  CHECK_THAT(config.commit_obstacle().value().fix, Catch::Contains("restore fencing"));
  AdminRequest maintenance;
  maintenance.body = std::vector<ConfigEdit>{SetAttributes{AttributeScope::properties, {{"maintenance-mode", "true"}}}};
  config.add_override(maintenance);
  config.refresh();
  CHECK_THAT(config.commit_obstacle().value().fix, Catch::Contains("duet stonith fence "));
}

TEST_CASE("local config: a refusal does not advise to confirm a node as off that was not lost", "[node]") {
  Rig rig;
  rig.state.nodes[n4] = {};
  rig.state.nodes[n4].in_corosync = rig.state.nodes[n4].in_ledger = GENERATE(false, true);
  CHECK_THAT(rig.services.config.commit_obstacle().value().fix,
             Catch::Contains("duet cluster start ") && !Catch::Contains("confirm"));
}

}  // namespace duet::test
