// SPDX-License-Identifier: Apache-2.0
// How each node-health-strategy turns red, yellow and green into a score.
#include "core/model/options/node_health.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("node health: the strategy turns colours and numbers into a score", "[model]") {
  const auto score = [](const char* strategy, const char* colour) {
    ClusterConfig config;
    config.properties = {
        {"node-health-strategy", strategy}, {"node-health-yellow", "-10"}, {"node-health-base", "100"}};
    const Node node{NodeId{1}, "a", {{"#health-a", colour}, {"#health_b", "1"}, {"other", "red"}}};
    return node_health(config, {}, node).score.text();
  };
  CHECK(score("none", "red") == "0");
  CHECK(score("custom", "red") == "0");
  CHECK(score("migrate-on-red", "RED") == "-INFINITY");
  CHECK(score("migrate-on-red", "yellow") == "1");
  CHECK(score("only-green", "yellow") == "-INFINITY");
  CHECK(score("progressive", "yellow") == "91");
  CHECK(score("progressive", "red") == "-INFINITY");
}

}  // namespace duet
