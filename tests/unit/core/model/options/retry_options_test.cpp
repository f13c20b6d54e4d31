// SPDX-License-Identifier: Apache-2.0
// Which resources are configured for retries.
#include "core/model/options/retry_options.hpp"

#include "core/model/validation/option_review.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("retry options: addresses, routes and web servers by default, and others by choice", "[model]") {
  ClusterConfig config = valid_config();
  Primitive& resource = config.primitives.front();
  const auto [agent, by_default] = GENERATE(table<std::string, bool>({{"ocf:heartbeat:IPv6addr", true},
                                                                      {"ocf:heartbeat:Route", true},
                                                                      {"systemd:apache2", true},
                                                                      {"ocf:heartbeat:nginx", true},
                                                                      {"systemd:mariadb", false},
                                                                      {"ocf:heartbeat:Dummy", false}}));
  resource.agent = AgentRef::parse(agent).value();
  CHECK(wants_retries(config, resource) == by_default);
  config.resource_defaults[retry_name] = by_default ? "false" : "true";
  CHECK(wants_retries(config, resource) != by_default);
}

TEST_CASE("retry options: explicit settings keep their meaning, and the review says so", "[model]") {
  ClusterConfig config = valid_config();
  Primitive& resource = config.primitives.front();
  resource.meta[retry_name] = "true";
  REQUIRE(wants_retries(config, resource));
  SECTION("the switch") {
    config.properties[retry_name] = "false";
  }
  SECTION("start-failure-is-fatal") {
    config.properties["start-failure-is-fatal"] = "true";
  }
  SECTION("migration-threshold") {
    config.resource_defaults["migration-threshold"] = "INFINITY";
  }
  SECTION("on-fail") {
    config.operation_defaults["on-fail"] = "restart";
  }
  SECTION("a promotable clone") {
    config.clones.push_back({"roles", resource.id, {{"promotable", "true"}}});
  }
  CHECK_FALSE(wants_retries(config, resource));
  CHECK(std::ranges::any_of(review_options(config), [](const Finding& one) {
    return one.text.starts_with("A: retry-failed-starts has no effect");
  }));
}

}  // namespace duet::test
