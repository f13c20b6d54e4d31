// SPDX-License-Identifier: Apache-2.0
// The options of a clone, and its agent's environment.
#include "core/model/config/clone.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("clone: options have old names, and apply to what the clone contains", "[model]") {
  ClusterConfig config = valid_config();
  config.clones = {{"G-clone", "G", {{"promotable", "true"}, {"master-max", "2"}, {"clone-max", "3"}}}};
  const CloneOptions options = clone_options(config, "B").value();
  CHECK(options.promotable);
  CHECK(options.promoted_max == 2);
  CHECK(options.max == 2);
  CHECK_FALSE(clone_options(config, "A"));
  CHECK(parse_role("slave") == ResourceRole::unpromoted);
  CHECK_FALSE(parse_role("primary"));
}

TEST_CASE("clone: an agent gets its instance number, and one space for an empty list", "[model]") {
  ClusterConfig config = valid_config();
  config.clones = {{"A-clone", "A", {{"promotable", "true"}, {"notify", "true"}}}};
  RoleStep step{{{NodeId{1}, NodeId{4}}, {NodeId{1}}, {}}, Phase::demote, Stage::pre};
  step.lists.of(Phase::demote) = {NodeId{1}};
  const Attributes meta = agent_meta(config, *config.primitive("A"), NodeId{4}, &step);
  CHECK(meta.at("clone") == "1");
  CHECK(meta.at("master_max") == "1");
  CHECK(meta.at("notify_active_resource") == "A:0 A:1");
  CHECK(meta.at("notify_slave_uname") == "server4");
  CHECK(meta.at("notify_promote_uname") == " ");
  CHECK(agent_meta(config, *config.primitive("D"), NodeId{4}, nullptr).empty());
}

}  // namespace duet::test
