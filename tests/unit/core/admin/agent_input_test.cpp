// SPDX-License-Identifier: Apache-2.0
// An agent can be run with whatever a change accepts.
#include "core/admin/agent_input.hpp"

#include "core/admin/admin.hpp"
#include "core/agentapi/ocf_call.hpp"
#include "core/base/limits.hpp"
#include "tests/catch.hpp"

namespace duet {
namespace {

ClusterConfig one_of_each() {
  ClusterConfig config;
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{2}, "server4", {}}};
  config.primitives.emplace_back().id = "app";
  config.primitives[0].agent = AgentRef::parse("ocf:heartbeat:Dummy").value();
  config.devices.emplace_back().id = "vm";
  config.devices[0].agent = "fence_xvm";
  return config;
}

Attributes long_values(int count) {
  Attributes values;
  for (int i = 0; i < count; ++i) values["v" + std::to_string(i)] = std::string(limits::parameter_value_length, 'x');
  return values;
}

}  // namespace

TEST_CASE("agent input: each name and value that a change accepts can be passed to the agent", "[admin]") {
  std::vector<Attributes> cases{{{std::string(limits::name_length, 'n'), "v"}}, long_values(1)};
  for (int byte = 0; byte < 256; ++byte) {
    const std::string text = std::string{"a"} + static_cast<char>(byte) + "b";
    cases.push_back({{text, "v"}});
    cases.push_back({{"n", text}});
  }
  const ClusterConfig config = one_of_each();
  const auto accepts = [&](const UpdateResource& edit) { return apply_edit(config, edit, true).has_value(); };
  REQUIRE(accepts({"app", {}, {{"team/owner", "web"}}, {}}));
  for (const Attributes& pairs : cases) {
    CAPTURE(pairs.begin()->first, pairs.begin()->second.size());
    OcfCall call;
    if (accepts({"app", pairs, {}, {}})) call.parameters = pairs;
    if (accepts({"app", {}, pairs, {}})) call.meta = pairs;
    CHECK(ocf_environment(call));
    if (accepts({"vm", pairs, {}, {}})) CHECK(stonith_input("off", pairs));
  }
}

TEST_CASE("agent input: parameters and the meta attributes of resource and clone count together", "[admin]") {
  const ClusterConfig before = one_of_each();
  ClusterConfig large = before;
  large.primitives[0].parameters = long_values(60);
  large.primitives[0].meta = long_values(60);
  CHECK_FALSE(agent_input_refusal(before, large));
  Clone& clone = large.clones.emplace_back();
  clone.id = "app-clone";
  clone.child = "app";
  clone.meta = long_values(80);
  CHECK(agent_input_refusal(before, large).value().code == Errc::limit);
  // What is stored already may stay and shrink.
  ClusterConfig smaller = large;
  smaller.primitives[0].parameters.erase("v0");
  CHECK_FALSE(agent_input_refusal(large, large));
  CHECK_FALSE(agent_input_refusal(large, smaller));
  CHECK(agent_input_refusal(smaller, large));
  ClusterConfig disabled = large;
  disabled.primitives[0].meta["target-role"] = "Stopped";
  CHECK_FALSE(agent_input_refusal(large, disabled));
}

TEST_CASE("agent input: a fence device needs names where its values become names, and room", "[admin]") {
  const ClusterConfig before = one_of_each();
  for (const Attributes& bad :
       {Attributes{{"pcmk_host_argument", "a=b"}}, Attributes{{"pcmk_off_action", "o\tff"}}, long_values(8)}) {
    ClusterConfig after = before;
    after.devices[0].parameters = bad;
    CHECK(agent_input_refusal(before, after));
    CHECK_FALSE(agent_input_refusal(after, after));
  }
  ClusterConfig good = before;
  good.devices[0].parameters = long_values(7);
  good.devices[0].parameters.insert({{"pcmk_host_argument", "domain"}, {"pcmk_off_action", "off"}});
  CHECK_FALSE(agent_input_refusal(before, good));
}

}  // namespace duet
