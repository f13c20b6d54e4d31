// SPDX-License-Identifier: Apache-2.0
// Decides for which nodes a fence device may be used.
#include "core/fencing/device_use.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/state/sbd_report.hpp"

namespace duet {

namespace {

std::ptrdiff_t named_node_count(const ClusterConfig& config, const FenceDevice& device) {
  return std::count_if(config.nodes.begin(), config.nodes.end(),
                       [&](const Node& node) { return device_names(device, node); });
}

}  // namespace

std::string_view effective_parameter(const FenceDevice& device, const FenceAgent* agent, const std::string& name) {
  const std::string_view configured = device_parameter(device, name);
  if (!configured.empty() || agent == nullptr) return configured;
  const auto declared = agent->parameters.find(name);
  return declared == agent->parameters.end() ? std::string_view{} : std::string_view{declared->second};
}

bool controls_one_machine(const FenceDevice& device, const FenceAgent* agent) {
  // fence_vmware declares port_as_ip although it selects a virtual machine by its plug.
  if (agent == nullptr || device.agent == "fence_vmware") return false;
  const std::string_view argument = device_parameter(device, "pcmk_host_argument", "plug");
  if (argument != "plug" && argument != "port" && argument != "none") return false;
  if (agent->declares("port_as_ip")) {
    return argument == "none" || !parse_bool(device_parameter(device, "port_as_ip")).value_or(false);
  }
  const bool takes_target = agent->declares("plug") || agent->declares("port") || agent->declares("nodename");
  return !takes_target && (agent->declares("ip") || agent->declares("ipaddr"));
}

bool is_fabric(const FenceDevice& device, const FenceAgent* agent) {
  const auto meta = device.meta.find("provides");
  return (agent != nullptr && agent->unfences) || same_word(device_parameter(device, "provides"), "unfencing") ||
         (meta != device.meta.end() && same_word(meta->second, "unfencing"));
}

bool reboots_by_reset(const FenceDevice& device, const FenceAgent* agent) {
  // The agent fence_sbd cannot power a node on, so Duet orders a reset even before it has read that agent's metadata.
  if (agent == nullptr)
    return device.agent == sbd_agent && same_word(device_parameter(device, "method", "cycle"), "cycle");
  if (!agent->offers("reboot") || is_heuristic(device)) return false;
  return same_word(effective_parameter({}, agent, "method"), "cycle") &&
         same_word(effective_parameter(device, agent, "method"), "cycle");
}

bool usable_for(const ClusterConfig& config, const FenceDevice& device, const FenceAgent* agent, const Node& node) {
  if (!device_covers(device, node) || shared_plug(config, device, node)) return false;
  if (controls_one_machine(device, agent)) return device_names(device, node) && named_node_count(config, device) == 1;
  // Where the configuration names some nodes, only the device's own list can add another.
  return device_names(device, node) || !has_host_names(device) || agent == nullptr || agent->offers("list");
}

std::optional<Finding> device_flaw(const ClusterConfig& config, const FenceDevice& device, const FenceAgent* agent) {
  const auto flaw = [&](const std::string& text) {
    return Finding{Code::config_invalid,
                   Severity::error,
                   device.id,
                   "",
                   text,
                   "create one device for each node, with pcmk_host_list=NODE, or give each node its own plug in "
                   "pcmk_host_map"};
  };
  if (controls_one_machine(device, agent) && (!has_host_names(device) || named_node_count(config, device) > 1)) {
    return Finding{Code::config_invalid,
                   Severity::error,
                   device.id,
                   "",
                   formatted("{} controls one machine, but the device is configured for both nodes", device.agent),
                   "create one device for each node, and name that node in pcmk_host_list"};
  }
  for (const Node& node : config.nodes) {
    const auto plug = shared_plug(config, device, node);
    if (plug) return flaw(formatted("both nodes would be fenced through the plug '{}'", escape_line(*plug, 64)));
  }
  const std::string_view plug = fixed_plug(device);
  if (!plug.empty() && !has_host_names(device) && config.node(plug) == nullptr) {
    return flaw(formatted("it is not configured which node the plug '{}' belongs to", escape_line(plug, 64)));
  }
  return std::nullopt;
}

}  // namespace duet
