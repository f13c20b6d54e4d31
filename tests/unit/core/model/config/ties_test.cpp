// SPDX-License-Identifier: Apache-2.0
// Which resources move together, and which ones a configuration change affects.
#include "core/model/config/ties.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("ties: only mandatory colocations move together; any constraint relates", "[model]") {
  ClusterConfig config = valid_config();
  config.colocations = {{"c", "A", "C", Score::infinity()}, {"d", "D", "A", Score{50}}};
  CHECK(moving_together(config, "G") == std::set<ObjectId>{"A", "B", "C"});
  CHECK(related_primitives(config, {"G"}).size() == 4);
  config.clones = {{"A-clone", "A", {}}};
  CHECK(moving_together(config, "G") == std::set<ObjectId>{"B", "C"});
}

TEST_CASE("ties: a change affects both ends of a constraint that comes or goes, and a property all", "[model]") {
  ClusterConfig config = valid_config();
  config.orders = {{"o", "A", "D"}};
  CHECK(affected_primitives(config, valid_config()) == std::set<ObjectId>{"A", "D"});
  CHECK(affected_primitives(valid_config(), config) == std::set<ObjectId>{"A", "D"});
  config.properties["maintenance-mode"] = "true";
  CHECK_FALSE(affected_primitives(valid_config(), config));
}

}  // namespace duet::test
