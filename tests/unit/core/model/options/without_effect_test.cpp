// SPDX-License-Identifier: Apache-2.0
// What is stored for the sake of scripts.
#include "core/model/options/without_effect.hpp"

#include <algorithm>

#include "core/model/config/clone.hpp"
#include "core/model/validation/option_review.hpp"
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

TEST_CASE("without effect: each kind is valid, and has a warning", "[model]") {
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
  change(config);
  CHECK(is_committable(config));
  CHECK(review_options(config).size() == 1);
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
