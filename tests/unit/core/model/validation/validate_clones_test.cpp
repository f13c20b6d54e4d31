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

TEST_CASE("validate: an instance that depends on what needs its promoted role is a warning", "[model]") {
  ClusterConfig config = valid_config();
  config.clones = {{"K", "A", {{"promotable", "true"}}}};
  config.orders = {{.id = "o", .first = "K", .then = "G", .first_action = OrderAction::promote}};
  config.colocations = {{"c", "K", "G", Score::infinity(), ResourceRole::promoted, ResourceRole::started}};
  CHECK_FALSE(finds(config, "neither starts", false));
  config.colocations.front().role = ResourceRole::started;
  CHECK(finds(config, "G needs the promoted A (o), and A needs G to start", false));
  config.colocations = {{"c", "G", "K", Score::infinity(), ResourceRole::started, ResourceRole::promoted}};
  config.orders = {{.id = "o", .first = "B", .then = "K"}};
  CHECK(finds(config, "G needs the promoted A (c)", false));
}

}  // namespace duet::test
