// SPDX-License-Identifier: Apache-2.0
// Which services may have requires=nothing, and when the value counts.
#include "core/model/config/stateless.hpp"

#include <algorithm>

#include "tests/catch.hpp"

namespace duet::test {

namespace {

struct StatelessConfig {
  StatelessConfig() {
    config.name = "test";
    config.nodes = {{NodeId{1}, "a", {}}, {NodeId{2}, "b", {}}};
    config.primitives = {{"ip", {"ocf", "heartbeat", "IPaddr2"}, {{"ip", "192.0.2.1"}}, {}, {}},
                         {"proxy", {"systemd", "", "haproxy"}, {}, {}, {}}};
    config.groups = {{"web", {"ip", "proxy"}, marks}};
  }
  void add(const char* agent) { config.primitives.push_back({"x", *AgentRef::parse(agent), {}, {}, {}}); }
  [[nodiscard]] bool refuses(const std::string& text) const {
    return stateless_services(config).empty() && std::ranges::any_of(validate(config), [&](const Finding& one) {
             return one.is_error() && one.text.contains(text);
           });
  }
  [[nodiscard]] bool accepts() const {
    return stateless_services(config).size() == 1 && std::ranges::none_of(validate(config), &Finding::is_error);
  }

  const Attributes marks{{"requires", "nothing"}, {stateless_mark_name, "true"}};
  ClusterConfig config;
};

}  // namespace

TEST_CASE_METHOD(StatelessConfig, "stateless: known agents are accepted, and other units are named", "[model][S26]") {
  const std::string agent = GENERATE("ocf:heartbeat:Route", "ocf:heartbeat:nginx", "systemd:apache2", "systemd:mine");
  add(agent.c_str());
  config.groups[0].members.emplace_back("x");
  config.groups[0].meta["requires"] = GENERATE("nothing", "quorum");
  REQUIRE(accepts());
  CHECK(stateless_services(config)[0].addresses == std::vector<ObjectId>{"ip"});
  CHECK(unknown_stateless_units(config).size() == (agent == "systemd:mine" ? 1 : 0));
}

TEST_CASE_METHOD(StatelessConfig, "stateless: no tie to anything that may keep data", "[model][S26]") {
  const auto [agent, reason] = GENERATE(
      std::pair{"ocf:heartbeat:Dummy", "not known to be stateless"}, std::pair{"lsb:mine", "not known to be stateless"},
      std::pair{"ocf:heartbeat:Filesystem", "x handles storage"}, std::pair{"systemd:data.mount", "x handles storage"},
      std::pair{"ocf:pacemaker:controld", "x is a lock manager"});
  add(agent);
  SECTION("a member") {
    config.groups[0].members.emplace_back("x");
  }
  SECTION("an order") {
    config.orders.push_back({"o", "x", "web"});
  }
  SECTION("a follower") {
    config.colocations.push_back({"c", "x", "ip", Score::infinity()});
  }
  CHECK(refuses(reason));
}

TEST_CASE_METHOD(StatelessConfig, "stateless: a clone may be beside it, but has no role or mark", "[model][S26]") {
  config.groups[0].members = {"ip"};
  config.clones = {{"proxies", "proxy", {}}};
  config.colocations.push_back({"c", "web", "proxies", Score::infinity()});
  CHECK(accepts());
  config.clones[0].meta = {{"promotable", "true"}};
  CHECK(refuses("proxy has a promoted role"));
  config.clones[0].meta = std::exchange(config.groups[0].meta, {});
  CHECK(refuses("proxy is cloned"));
}

TEST_CASE_METHOD(StatelessConfig, "stateless: it needs an address that can be asked for", "[model][S26]") {
  config.primitives[0].parameters["network_namespace"] = "blue";
  CHECK(refuses("another network namespace"));
  config.groups[0].members = {"proxy"};
  CHECK(refuses("no floating address"));
}

TEST_CASE_METHOD(StatelessConfig, "stateless: a group has the value as a whole", "[model][S26]") {
  config.primitives[1].meta["requires"] = "fencing";
  CHECK(refuses("proxy of the same group requires fencing"));
}

TEST_CASE_METHOD(StatelessConfig, "stateless: a default or a stored value does not count", "[model][S26]") {
  config.resource_defaults = std::exchange(config.groups[0].meta, {{"requires", "nothing"}});
  CHECK(refuses("resource defaults: requires=nothing"));
  CHECK(refuses("web: requires=nothing would start it"));
  config.resource_defaults.clear();
  ClusterConfig declared = config;
  add_stateless_marks(config, declared);
  CHECK_FALSE(has_stateless_marks(declared));
  config.groups[0].meta.clear();
  add_stateless_marks(config, declared);
  CHECK(declared.groups[0].meta == marks);
}

TEST_CASE_METHOD(StatelessConfig, "stateless: the mark follows a typed value while fencing is on", "[model][S26]") {
  CHECK(with_stateless_mark(config, {{"requires", "nothing"}}) == marks);
  CHECK(with_stateless_mark(config, {{"requires", ""}}).at(stateless_mark_name).empty());
  CHECK(with_stateless_mark(config, {{"priority", "1"}}).size() == 1);
  config.groups[0].meta.clear();
  config.properties["stonith-enabled"] = "false";
  CHECK(with_stateless_mark(config, {{"requires", "quorum"}}).size() == 1);
}

}  // namespace duet::test
