// SPDX-License-Identifier: Apache-2.0
// The tables name every option that has an effect, with the default that applies.
#include "core/model/options/option_tables.hpp"

#include <algorithm>
#include <vector>

#include "core/model/options/options.hpp"
#include "tests/catch.hpp"

using namespace duet;

namespace {

ClusterConfig one_resource(const Attributes& meta) {
  ClusterConfig config;
  config.name = "c";
  config.nodes = {{NodeId{1}, "a", {}}, {NodeId{2}, "b", {}}};
  config.primitives = {{"r", {"ocf", "heartbeat", "Dummy"}, {}, {}, meta}};
  return config;
}

}  // namespace

TEST_CASE("option_tables: every line is explained, each name stands once", "[model]") {
  for (const auto table : {known_meta_attributes(), known_operation_options(), known_device_parameters()}) {
    for (const AttributeInfo& info : table) {
      CAPTURE(info.name);
      CHECK_FALSE(info.help.empty());
      CHECK_FALSE(allowed_form(info.kind).empty());
      CHECK(std::count_if(table.begin(), table.end(), [&](const auto& other) { return other.name == info.name; }) == 1);
    }
  }
  CHECK(may_be_operation_default("timeout"));
  CHECK_FALSE(may_be_operation_default("interval"));
  CHECK(fence_agent_actions().size() == 6);
}

TEST_CASE("option_tables: a meta attribute at its default is as if it were not set", "[model]") {
  Attributes defaults;
  for (const AttributeInfo& info : known_meta_attributes()) defaults.emplace(info.name, info.default_value);
  REQUIRE(defaults.extract(retry_name).mapped().empty());  // its default depends on the agent
  const ClusterConfig set = one_resource(defaults);
  const ClusterConfig unset = one_resource({});
  CHECK(validate(set).size() == validate(unset).size());
  const ResourceOptions a = resource_options(set, set.primitives[0]);
  const ResourceOptions b = resource_options(unset, unset.primitives[0]);
  CHECK(a.stopped == b.stopped);
  CHECK(a.managed == b.managed);
  CHECK(a.maintenance == b.maintenance);
  CHECK(a.stickiness.value() == b.stickiness.value());
  CHECK(a.migration_threshold == b.migration_threshold);
  CHECK(a.failure_timeout == b.failure_timeout);
  CHECK(a.multiple_active == b.multiple_active);
  CHECK(a.priority == b.priority);
  CHECK(a.needs == b.needs);
  CHECK(a.critical == b.critical);
}

TEST_CASE("option_tables: the time-out of an operation without one is the one of the table", "[model]") {
  const auto table = known_operation_options();
  const auto timeout = std::find_if(table.begin(), table.end(), [](const auto& o) { return o.name == "timeout"; });
  REQUIRE(timeout != table.end());
  ClusterConfig config = one_resource({});
  const Duration builtin = operation_timeout(config, {}, "start", Duration{0});
  config.operation_defaults["timeout"] = timeout->default_value;
  CHECK(operation_timeout(config, {}, "start", Duration{0}) == builtin);
}
