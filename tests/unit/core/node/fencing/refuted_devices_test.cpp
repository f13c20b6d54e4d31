// SPDX-License-Identifier: Apache-2.0
// Which devices' "off" is believed before a power-off, and what follows when it turns out to be wrong (S4(g), S5).

#include <algorithm>

#include "core/base/format.hpp"
#include "core/fencing/device.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

namespace {

/// The first device passes its checks. Between them it reports every machine as off, and powers none off.
struct FalseOff : Serving {
  explicit FalseOff(const std::string& agent, Attributes parameters = {}, const char* priority = "1") {
    device_answers = [this](NodeId id, const RunFenceAgent& call) -> std::optional<std::pair<int, std::string>> {
      if (!call.parameters.contains("ip") || (call.action != "status" && call.action != "off")) return std::nullopt;
      if (std::ranges::count(node(id).plug_checks, std::to_string(call.run)) > 0) return std::nullopt;
      return std::pair{call.action == "status" ? 2 : off_exit, std::string{}};
    };
    parameters.insert({{"ip", "console"}, {"pcmk_host_map", "server1:vm1;server4:vm4"}});
    change(CreateDevice{{"console", agent, parameters, {}, {{"priority", priority}}}});
  }
  void change(const ConfigEdit& one) {
    REQUIRE_FALSE(edit(n1, {one}).error);
    advance(3s);
  }
  void opt_in() { change(SetAttributes{AttributeScope::properties, {{"power-state-check", "true"}}}); }
  bool called(const std::string& action) {
    return std::ranges::any_of(node(other).fence_calls, [&](const auto& call) { return call.starts_with(action); });
  }
  /// Stalls the active node for less than the token timeout.
  void pause() {
    node(other).fence_calls.clear();
    node(active).up = false;
    wire_cut = true;
    advance(2s);
    node(active).up = true;
    wire_cut = false;
  }
  bool warns(NodeId id) {
    return std::ranges::any_of(warning_texts(node(id).core->view(now, {})), [](const std::string& text) {
      return text.starts_with("fence device console has reported a running node as off");
    });
  }
  int off_exit = 0;
};

}  // namespace

TEST_CASE("false off: only an exact or vouched-for device is asked early", "[node][S4][PM19]") {
  struct Row {
    const char* agent;
    Attributes parameters;
    bool opted_in;
    bool asked;
  };
  const auto row = GENERATE(values<Row>({
      {"fence_lpar", {}, false, false},
      {"fence_site", {}, false, false},
      {"fence_site", {}, true, true},
      {"fence_pve", {}, false, true},
      {"fence_pve", {{"missing_as_off", "1"}}, false, false},
      {"fence_pve", {{"pcmk_status_action", "peek"}}, false, false},
  }));
  FalseOff pair{row.agent, row.parameters};
  if (row.opted_in) pair.opt_in();
  pair.pause();
  CHECK(pair.called("") == row.asked);
  CHECK(pair.node(pair.other).running["VIP"] == row.asked);
}

TEST_CASE("false off: each answer of fence_xvm must come from duet-virtd", "[node][S4][PM22]") {
  FalseOff pair{"fence_xvm"};
  pair.pause();
  CHECK(pair.called("status"));
  CHECK_FALSE(pair.called("off"));
}

TEST_CASE("false off: the first level does not strike on the word of the second", "[node][S5][PM23]") {
  FalseOff pair{"fence_pve", {}, "-1"};
  pair.change(UpdateResource{"vmfence", {{"missing_as_off", "1"}}, {}, {}});
  pair.pause();
  CHECK(pair.powered_off.empty());
}

TEST_CASE("false off: an inexact answer does not end the wait for the slot", "[node][S5][PM20]") {
  FalseOff pair{GENERATE("fence_site", "fence_xvm")};
  pair.lose(pair.active);
  pair.advance(4900ms);
  CHECK_FALSE(pair.called("off"));
  pair.advance(200ms);
  CHECK(pair.called("off"));
}

TEST_CASE("false off: both nodes remember a refuted device until it is changed", "[node][S4][PM21]") {
  FalseOff pair{"fence_pve"};
  pair.opt_in();
  pair.off_exit = 1;
  pair.change(UpdateResource{"vmfence", {}, {{"target-role", "Stopped"}}, {}});
  pair.pause();
  REQUIRE(pair.called("off"));
  CHECK_FALSE(pair.warns(pair.other));
  pair.advance(4s);
  CHECK((pair.warns(n1) && pair.warns(n4)));
  pair.separate();
  pair.restart(n1);
  pair.restart(n4);
  pair.meet();
  pair.advance(3s);
  CHECK((pair.warns(n1) && pair.warns(n4)));
  pair.pause();
  CHECK_FALSE(pair.called(""));
  pair.advance(2s);
  pair.change(UpdateResource{"console", {{"ip", "another"}}, {}, {}});
  CHECK_FALSE((pair.warns(n1) || pair.warns(n4)));
  pair.pause();
  CHECK(pair.called("status"));
}

TEST_CASE("false off: a device stays refuted after a rename and a restart, also by a record of 0.4.0", "[node][S4]") {
  FalseOff pair{"fence_pve"};
  ClusterConfig config = pair.node(n1).core->view(pair.now, {}).effective;
  const auto restart_both = [&] {
    pair.separate();
    pair.restart(n1);
    pair.restart(n4);
    pair.meet();
    pair.advance(3s);
  };
  const std::uint64_t fingerprint = device_fingerprint(config, *config.device("console"));
  pair.node(n1).disk.verified_devices.push_back(formatted("refuted-off-{:016x}", fingerprint));
  restart_both();
  REQUIRE(pair.warns(n1));
  config.nodes[1].name = "beta";
  REQUIRE_FALSE(pair.edit(n1, {InitCluster{config.name, config.nodes}}).error);
  CHECK(pair.warns(n1));
  restart_both();
  CHECK(pair.warns(n1));
  pair.change(UpdateResource{"console", {{"pcmk_host_map", "server1:vm1;beta:vm5;server4:vm5"}}, {}, {}});
  CHECK_FALSE(pair.warns(n1));
}

TEST_CASE("false off: a test refutes the configured device, and a test of other parameters does not", "[node]") {
  const bool as_configured = GENERATE(true, false);
  FalseOff pair{"fence_pve"};
  FenceDevice device = *pair.node(n1).core->committed().config.device("console");
  if (!as_configured) device.parameters["ip"] = "another";
  pair.act(n1, TryDevice{device});
  pair.advance(3s);
  CHECK(pair.warns(n1) == as_configured);
  CHECK(pair.warns(n4) == as_configured);
}

TEST_CASE("false off: the fenced boot refutes its device, and a new boot does not", "[node][S6]") {
  const bool same_boot = GENERATE(true, false);
  FalseOff pair{"fence_pve"};
  pair.pause();
  pair.separate();
  pair.restart(pair.other);
  if (!same_boot) pair.boot(pair.active, "next");
  pair.meet();
  CHECK(pair.warns(pair.other) == same_boot);
}

}  // namespace duet::test
