// SPDX-License-Identifier: Apache-2.0
// The feature table, and the checks of commits, joins and schemas that use it.
#include "core/model/features.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("features: the table follows the enumeration, and each earlier minor has a release", "[model]") {
  for (const FeatureInfo& info : feature_table()) {
    CHECK(&feature_info(info.feature) == &info);
    CHECK(minor_knows(stream_minor, info.feature));
    INFO("a later part of the configuration needs a new export_schema()");
    CHECK((info.used_by == nullptr || info.older != OlderNode::cannot_join || info.first_minor <= 2));
  }
  for (std::uint16_t minor = 1; minor < stream_minor; ++minor) CHECK_FALSE(release_of_minor(minor).empty());
}

TEST_CASE("features: what version 0.1.0 would misread bars its commits, its join and its schema", "[model][S17]") {
  ClusterConfig config = valid_config();
  REQUIRE(feature_barring_join(config, 1) == nullptr);
  REQUIRE(export_schema(config) == "duet.config/1");
  SECTION("units") {
    config.primitives.front().agent = {
        "systemd", "", GENERATE(as<std::string>{}, "a.target", "a.swap", "a.automount", "a\\x2db.mount", "a@b:c")};
  }
  SECTION("on-fail=demote, even without a clone") {
    config.primitives.front().operations.emplace_back().on_fail = OnFail::demote;
  }
  SECTION("clones") {
    config.clones.emplace_back();
  }
  SECTION("rules") {
    config.rules.emplace_back();
  }
  CHECK(feature_barring_join(config, 1) != nullptr);
  CHECK(export_schema(config) == "duet.config/2");
  CHECK(feature_barring_join(config, 2) == nullptr);
}

TEST_CASE("features: version 0.1.0 may join with alerts and with power-state-check", "[model][S17]") {
  ClusterConfig config = valid_config();
  config.alerts.emplace_back();
  CHECK(feature_barring_join(config, 1) == nullptr);
  config.properties["power-state-check"] = "false";
  CHECK(feature_barring_join(config, 1) == nullptr);
  CHECK(export_schema(config) == "duet.config/1");
}

}  // namespace duet::test
