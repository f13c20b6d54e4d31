// SPDX-License-Identifier: Apache-2.0
// What is stored for the sake of scripts, and which of it the first release would refuse.
#include "core/model/without_effect.hpp"

#include <algorithm>

#include "core/model/clone.hpp"
#include "core/model/features.hpp"
#include "core/model/option_review.hpp"
#include "tests/catch.hpp"

namespace duet {

namespace {

ClusterConfig group_and_device() {
  ClusterConfig config;
  config.nodes = {{NodeId{1}, "one", {}}, {NodeId{2}, "two", {}}};
  for (const char* id : {"a", "b"}) config.primitives.push_back({id, {"ocf", "heartbeat", "Dummy"}, {}, {}, {}});
  config.groups = {{"g", {"a", "b"}, {}}};
  config.devices = {{"plug", "fence_xvm", {}, {}, {}}};
  return config;
}

bool is_committable(const ClusterConfig& config) {
  return std::ranges::none_of(validate(config), &Finding::is_error);
}

}  // namespace

TEST_CASE("without effect: each kind is valid, has a warning, and needs both nodes upgraded", "[model]") {
  using Change = void (*)(ClusterConfig&);
  const Change change = GENERATE(
      as<Change>{}, [](ClusterConfig& c) { c.properties["batch-limit"] = "30"; },
      [](ClusterConfig& c) {
        c.locations.push_back({"l", "plug", NodeId{1}, Score::minus_infinity()});
      },
      [](ClusterConfig& c) {
        c.colocations.push_back({"c", "a", "b", Score::infinity()});
      },
      [](ClusterConfig& c) {
        c.colocations.push_back({"c", "a", "g", Score::infinity()});
      },
      [](ClusterConfig& c) {
        c.orders.push_back({"o", "a", "g"});
      });
  ClusterConfig config = group_and_device();
  REQUIRE(feature_barring_join(config, 1) == nullptr);
  change(config);
  CHECK(is_committable(config));
  CHECK(review_options(config).size() == 1);
  CHECK_FALSE(feature_barring_join(config, 1) == nullptr);
}

TEST_CASE("without effect: what the first release accepted in a group does not shut it out", "[model]") {
  ClusterConfig config = group_and_device();
  config.colocations.push_back({"c", "b", "a", Score::infinity()});
  config.orders.push_back({"o", "a", "b"});
  config.orders.push_back({.id = "p", .first = "a", .then = "g", .kind = OrderKind::serialize});
  CHECK(feature_barring_join(config, 1) == nullptr);
}

TEST_CASE("without effect: what contradicts a group or asks for a missing feature stays refused", "[model]") {
  ClusterConfig config = group_and_device();
  SECTION("order") {
    config.orders.push_back({"o", "b", "g"});
  }
  SECTION("property") {
    config.properties["stonith-watchdog-timeout"] = "0s";
    REQUIRE(is_committable(config));
    config.properties["stonith-watchdog-timeout"] = "10s";
  }
  CHECK_FALSE(is_committable(config));
}

}  // namespace duet
