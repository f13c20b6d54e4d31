// SPDX-License-Identifier: Apache-2.0
// Findings about clones, roles and rules.
#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("validate: what a clone may contain, and which options it takes", "[model]") {
  const auto finds_for = [](const Clone& clone, std::string_view text, bool error) {
    ClusterConfig config = valid_config();
    config.clones = {clone};
    return finds(config, text, error);
  };
  CHECK_FALSE(finds_for({"K", "G", {}}, "", true));
  CHECK(finds_for({"K", "B", {}}, "both cloned and a member of group G", true));
  CHECK(finds_for({"K", "vmfence", {}}, "neither a resource nor a group", true));
  CHECK(finds_for({"K", "A", {{"globally-unique", "true"}}}, "unique clones are not supported", true));
  CHECK(finds_for({"K", "A", {{"clone-node-max", "2"}}}, "unique clones are not supported", true));
  CHECK(finds_for({"K", "A", {{"notify", "perhaps"}}}, "is not a value of notify", true));
  CHECK(finds_for({"K", "A", {{"promotable", "true"}}}, "the promoted instance is not monitored", false));
}

TEST_CASE("validate: a role needs a promotable clone, and a rule an expression", "[model]") {
  ClusterConfig config = valid_config();
  config.orders = {{.id = "o", .first = "A", .then = "D", .first_action = OrderAction::promote}};
  config.rules = {{"r", "D", "pingd lt", Score{1}}};
  CHECK(finds(config, "says 'promote', but A is not promotable", true));
  CHECK(finds(config, "constraint r:", true));
}

}  // namespace duet::test
