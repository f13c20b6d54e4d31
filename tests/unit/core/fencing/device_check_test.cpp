// SPDX-License-Identifier: Apache-2.0
// What is refused, and what is warned of, when a fence device is configured.
#include "core/fencing/device_check.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/fencing/agent_kinds.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// One line for each finding about the last device: "error: ..." or "warning: ...".
std::string findings_of(const ClusterConfig& config) {
  const FenceDevice& device = config.devices.back();
  std::string lines;
  for (const Finding& finding : check_fence_device(config, device, find_agent(agent_kinds(), device.agent))) {
    lines += (finding.is_error() ? "error: " : "warning: ") + finding.text + "\n";
  }
  return lines;
}

std::string findings_of(const std::string& agent, Attributes parameters) {
  return findings_of(pair_with_device(agent, std::move(parameters)));
}

}  // namespace

TEST_CASE("device check: a device that would act on the wrong machine is refused, also while disabled", "[fencing]") {
  CHECK(findings_of("fence_ipmilan", {{"ip", "a"}, {"pcmk_host_list", "server1"}}).empty());
  CHECK_THAT(findings_of("fence_ipmilan", {{"ip", "a"}}), Catch::StartsWith("error: fence_ipmilan controls one"));
  CHECK_THAT(findings_of("fence_apc", {{"plug", "1"}, {"pcmk_host_list", "server1"}, {"pcmk_host_check", "status"}}),
             Catch::StartsWith("warning: despite pcmk_host_check=status, the device is not used for server4"));
  ClusterConfig config = pair_with_device("fence_apc", {{"pcmk_host_map", "server1:1;server4:1"}});
  config.devices[0].meta["target-role"] = "Stopped";
  CHECK_THAT(findings_of(config), Catch::StartsWith("error: both nodes would be fenced through the plug '1'"));
}

TEST_CASE("device check: two devices must not name one machine for different nodes", "[fencing]") {
  const std::string agent = GENERATE("fence_ipmilan", "fence_apc");
  const std::string selector = agent == "fence_apc" ? "plug" : "ip";
  ClusterConfig config = pair_with_device(agent, {{selector, "a"}, {"pcmk_host_list", "server1"}});
  config.devices.push_back({"copy", agent, {{selector, "a"}, {"pcmk_host_list", "server4"}, {"delay", "5"}}, {}, {}});
  CHECK_THAT(findings_of(config), Catch::StartsWith("error: it would fence server4 through the same machine"));
  config.devices[1].parameters[selector] = "b";
  CHECK(findings_of(config).empty());
}

TEST_CASE("device check: a timeout that cannot work is refused, and one without effect is warned of", "[fencing]") {
  CHECK(findings_of("fence_apc", {{"pcmk_monitor_timeout", "0"}}) ==
        "error: pcmk_monitor_timeout=0 is not a time above 0\n");
  CHECK_THAT(findings_of("fence_apc", {{"stonith-timeout", "90"}}), Catch::StartsWith("warning: stonith-timeout"));
  CHECK_THAT(findings_of("fence_apc", {{"power_timeout", "90"}}), Catch::StartsWith("warning: power_timeout"));
  CHECK(findings_of("fence_apc", {{"power_timeout", "90"}, {"disable_timeout", "false"}}).empty());
}

TEST_CASE("device check: an action or method is honoured or refused", "[fencing]") {
  const auto row = GENERATE(values<std::pair<Attributes, bool>>({
      {{{"pcmk_reboot_action", "OFF"}}, true},
      {{{"pcmk_reboot_action", "reboot"}}, true},
      {{{"pcmk_monitor_action", "status"}}, true},
      {{{"method", "onoff"}}, true},
      {{{"method", "cycle"}}, false},
      {{{"pcmk_reboot_action", "diag"}}, false},
      {{{"pcmk_off_action", "reboot"}}, false},
      {{{"pcmk_off_action", "status"}}, false},
      {{{"pcmk_off_action", "of"}}, false},
      {{{"pcmk_status_action", "monitor"}}, false},
      {{{"pcmk_monitor_action", "Off"}}, false},
  }));
  Attributes parameters = row.first;
  CAPTURE(parameters.begin()->first, parameters.begin()->second);
  parameters["pcmk_host_list"] = "server1";
  CHECK_THAT(findings_of("fence_ipmilan", parameters) + "good", Catch::StartsWith(row.second ? "good" : "error: "));
}

TEST_CASE("device check: an agent that does not fence by itself is refused or warned of", "[fencing]") {
  CHECK(findings_of("fence_sbd", {{"method", "cycle"}}).empty());
  for (const char* agent : {"fence_rcd_serial", "fence_compute", "fence_evacuate"}) {
    CHECK_THAT(findings_of(agent, {}), Catch::StartsWith("error: "));
  }
  for (const char* agent : {"fence_dummy", "fence_heuristics_ping", "fence_kdump"}) {
    CHECK_THAT(findings_of(agent, {}), Catch::StartsWith("warning: "));
  }
}

TEST_CASE("device check: a fabric device is accepted with a warning, if it can unfence", "[fencing]") {
  CHECK_THAT(findings_of("fence_scsi", {}), Catch::StartsWith("warning: it cuts a node off"));
  CHECK_THAT(findings_of("fence_apc", {{"provides", "unfence"}}), Catch::StartsWith("error: provides=unfence is not"));
  CHECK_THAT(findings_of("fence_kdump", {{"provides", "unfencing"}}),
             Catch::Contains("error: fence_kdump has no action"));
}

TEST_CASE("device check: each pcmk_ parameter has its effect, is refused or is warned of", "[fencing]") {
  const auto row = GENERATE(values<std::pair<Attributes, std::string>>({
      {{{"pcmk_delay_base", "server1:0s server4:8s"}}, "good"},
      {{{"pcmk_delay_base", "2"}, {"pcmk_delay_max", "5s"}}, "good"},
      {{{"pcmk_delay_base", "soon"}}, "error"},
      {{{"pcmk_delay_base", "server1:soon"}}, "error"},
      {{{"pcmk_delay_base", "server1:1s,server4:2s"}}, "error"},
      {{{"pcmk_delay_base", "server1:1s;server1:2s"}}, "error"},
      {{{"pcmk_delay_base", "server2:1s"}}, "warning"},
      {{{"pcmk_delay_base", "9s"}, {"pcmk_delay_max", "5s"}}, "warning"},
      {{{"pcmk_delay_max", "server1:5s"}}, "error"},
      {{{"pcmk_host_check", "static"}}, "error"},
      {{{"pcmk_host_check", "static-list"}}, "error"},
      {{{"pcmk_host_argument", "prot"}}, "error"},
      {{{"pcmk_host_map", "server1:1;server1:2"}}, "error"},
      {{{"pcmk_host_map", "server1:1"}, {"plug", "2"}}, "warning"},
      {{{"pcmk_host_map", "server1:1"}, {"pcmk_host_argument", "none"}}, "warning"},
      {{{"notice", "ja"}}, "error"},
      {{{"notice", "yes"}}, "warning"},
  }));
  CAPTURE(row.first.begin()->first, row.first.begin()->second);
  CHECK_THAT(findings_of("fence_apc", row.first) + "good", Catch::StartsWith(row.second));
}
