// SPDX-License-Identifier: Apache-2.0
// Which parts of the configuration change when a node is renamed, and which must not.
#include "core/admin/node_names.hpp"

#include "tests/unit/core/admin/sample.hpp"

using namespace duet;
using namespace duet::test;

namespace {

InitCluster second_node_as(const std::string& name) {
  InitCluster edit{sample().name, sample().nodes};
  edit.nodes[1].name = name;
  return edit;
}

}  // namespace

TEST_CASE("node names: a device keeps its targets and their plugs", "[admin]") {
  const std::string map = "pcmk_host_map";
  const std::string list = "pcmk_host_list";
  const std::string check = "pcmk_host_check";
  const std::vector<std::pair<Attributes, Attributes>> rows{
      {{{map, "server1:a;server4:server4,b"}}, {{map, "server1:a;lb4:server4,b"}}},
      {{{map, "lb4:stale;server4:b"}}, {{map, "lb4:b"}}},
      {{{list, "server1,server4 server44"}}, {{list, "server1,lb4 server44"}, {map, "lb4:server4"}}},
      {{{list, "server4"}, {"plug", "7"}}, {{list, "lb4"}, {"plug", "7"}}},
      {{{list, "server1"}}, {{list, "server1"}}},
      {{}, {{map, "lb4:server4"}, {check, "dynamic-list"}}},
      {{{check, "none"}}, {{map, "lb4:server4;server1:server1"}, {check, "none"}}},
      {{{map, "server4:b"}, {"pcmk_delay_base", "server4:5s"}}, {{map, "lb4:b"}, {"pcmk_delay_base", "lb4:5s"}}},
  };
  const Attributes meta{{"target-role", GENERATE("Started", "Stopped")}};
  const std::string agent = GENERATE("fence_xvm", "fence_sbd");
  for (const auto& row : rows) {
    ClusterConfig config = sample();
    config.devices = {{"fence", agent, row.first, {}, meta}};
    CHECK(good(config, second_node_as("lb4")).devices[0].parameters == row.second);
  }
}

TEST_CASE("node names: rules and generated ids follow", "[admin]") {
  ClusterConfig config = sample();
  const NodeId node = config.nodes[1].id;
  config.locations = {{"cli-ban-web-on-server4", "web", node, Score::minus_infinity()},
                      {"not-server4", "web", node, Score::minus_infinity()}};
  config.rules = {{"rule", "web", "#uname eq SERVER4 or (site eq server4 and #uname ne server4)", Score::infinity()}};
  const ClusterConfig after = with_node_name(config, node, "lb4").value();
  CHECK(after.locations[0].id == "cli-ban-web-on-lb4");
  CHECK(after.locations[1].id == "not-server4");
  CHECK(after.rules[0].expression == "#uname eq lb4 or (site eq server4 and #uname ne lb4)");
}

TEST_CASE("node names: what is refused", "[admin]") {
  ClusterConfig config = sample();
  CHECK(bad(config, second_node_as("Server1")).code == Errc::exists);
  CHECK(bad(config, second_node_as("two words")).code == Errc::invalid_argument);
  AdminRequest request;
  request.body = std::vector<ConfigEdit>{second_node_as("lb4")};
  CHECK(changed_by(request, config, std::nullopt).has_value());
  CHECK_FALSE(changed_by(request, config, Unconfirmed{}).has_value());
  config.devices = {{"other", "fence_xvm", {{"pcmk_host_list", "lb4"}}, {}, {}}};
  CHECK(bad(config, second_node_as("lb4")).code == Errc::refused);
}
