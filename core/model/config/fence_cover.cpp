// SPDX-License-Identifier: Apache-2.0
// Host maps and host lists of fence devices.
#include "core/model/config/fence_cover.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/look_alikes.hpp"
#include "core/base/text.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/options.hpp"
#include "core/model/reports/finding_codes.hpp"

namespace duet {

namespace {

const std::string* parameter(const FenceDevice& device, const char* name) {
  const auto it = device.parameters.find(name);
  return it == device.parameters.end() || it->second.empty() ? nullptr : &it->second;
}

bool is_stopped(std::string_view role) {
  return role == "Stopped" || role == "stopped" || role == "STOPPED";
}

bool can_fence_node(const ClusterConfig& config, const FenceDevice& device, const Node& node) {
  return device_covers(device, node) && !is_heuristic(device) && !shared_plug(config, device, node) &&
         !levels_leave_out(config, device, node);
}

/// A device that covers the node, has it in its list if it was asked, and has answered at least once.
bool has_verified_device(const ClusterConfig& config, const Node& node, const ClusterState& state) {
  return std::any_of(config.devices.begin(), config.devices.end(), [&](const FenceDevice& device) {
    const auto known = state.devices.find(device.id);
    return known != state.devices.end() && known->second.verified && can_fence_node(config, device, node) &&
           !lists_without(device, node, state);
  });
}

/// The map that was probably meant, or else the form of one.
std::string host_map_advice(std::string_view text) {
  const std::string plain = replace_look_alikes(text);
  const auto entries = split(plain, ";, \t\"'");
  const bool is_map = std::ranges::all_of(entries, [](std::string_view entry) {
    return std::ranges::count(entry, ':') == 1 && entry.front() != ':' && entry.back() != ':';
  });
  if (!is_map || entries.empty()) return "\"NODE:PLUG;NODE2:PLUG2\"";
  return formatted("\"{}\"", escape_line(formatted("{}", join(entries, ";")), 200));
}

}  // namespace

Result<std::vector<HostMapEntry>> parse_host_map(std::string_view text) {
  std::vector<HostMapEntry> map;
  for (const std::string_view part : split(text, ";")) {
    const std::string_view entry = trimmed(part, " \t");
    if (entry.empty()) continue;
    const auto colon = entry.find(':');
    if (colon == std::string::npos || entry.find(':', colon + 1) != std::string::npos) {
      const bool no_semicolon = text.find(';') == std::string_view::npos && colon != std::string::npos;
      return fail(Errc::invalid_argument,
                  no_semicolon ? formatted("pcmk_host_map \"{}\" has no ';'", escape_line(text, 200))
                               : formatted("pcmk_host_map \"{}\": '{}' is not NODE:PLUG", escape_line(text, 200),
                                           escape_line(entry, 80)),
                  {}, host_map_advice(text));
    }
    HostMapEntry parsed{std::string{trimmed(entry.substr(0, colon), " \t")}, {}};
    for (const std::string_view plug : split(entry.substr(colon + 1), ",")) {
      if (const std::string_view clean = trimmed(plug, " \t"); !clean.empty()) parsed.plugs.emplace_back(clean);
    }
    if (parsed.node.empty() || parsed.plugs.empty()) {
      return fail(
          Errc::invalid_argument,
          formatted("pcmk_host_map \"{}\": '{}' is not NODE:PLUG", escape_line(text, 200), escape_line(entry, 80)), {},
          host_map_advice(text));
    }
    map.push_back(std::move(parsed));
  }
  return map;
}

std::vector<std::string> parse_host_list(std::string_view text) {
  const auto names = split(text, " ,;\t");
  return {names.begin(), names.end()};
}

/// A scan, as in core/model/options/options.cpp: while a node is being fenced all of them are read with each event.
std::string_view device_parameter(const FenceDevice& device, std::string_view name, std::string_view fallback) {
  const auto found = std::find_if(device.parameters.begin(), device.parameters.end(),
                                  [&](const auto& item) { return item.first == name; });
  return found == device.parameters.end() || found->second.empty() ? fallback : found->second;
}

bool device_enabled(const FenceDevice& device) {
  const auto role = device.meta.find(target_role_name);
  return role == device.meta.end() || !is_stopped(role->second);
}

bool device_names(const FenceDevice& device, const Node& node) {
  if (const std::string* map = parameter(device, "pcmk_host_map"); map != nullptr) {
    const auto entries = parse_host_map(*map);
    if (entries && std::any_of(entries->begin(), entries->end(),
                               [&](const HostMapEntry& entry) { return entry.node == node.name; })) {
      return true;
    }
  }
  const std::string* list = parameter(device, "pcmk_host_list");
  if (list == nullptr) return false;
  const auto names = parse_host_list(*list);
  return std::ranges::contains(names, node.name);
}

bool sends_notices(const FenceDevice& device) {
  return device_enabled(device) && parse_bool(device_parameter(device, "notice")).value_or(false);
}

bool is_heuristic(const FenceDevice& device) {
  return device.agent.starts_with("fence_heuristics_");
}

bool has_host_names(const FenceDevice& device) {
  return !device_parameter(device, "pcmk_host_map").empty() || !device_parameter(device, "pcmk_host_list").empty();
}

std::string_view fixed_plug(const FenceDevice& device) {
  const std::string_view usual = device_parameter(device, "plug", device_parameter(device, "port"));
  const std::string_view plug = device_parameter(device, device_parameter(device, "pcmk_host_argument", "plug"), usual);
  return same_word(plug, "dynamic") ? std::string_view{} : plug;  // Pacemaker's placeholder for the target
}

std::vector<std::string> device_plugs(const FenceDevice& device, const Node& node) {
  const std::string_view fixed = fixed_plug(device);
  const bool map_reaches_agent = fixed.empty() || device_parameter(device, "pcmk_host_argument") != "none";
  if (auto map = parse_host_map(device_parameter(device, "pcmk_host_map")); map && map_reaches_agent) {
    for (HostMapEntry& entry : *map) {
      if (entry.node == node.name) return std::move(entry.plugs);
    }
  }
  return {fixed.empty() ? node.name : std::string{fixed}};
}

bool device_covers(const FenceDevice& device, const Node& node) {
  if (!device_enabled(device)) return false;
  if (device_names(device, node)) return true;
  const std::string_view fixed = fixed_plug(device);
  if (!has_host_names(device)) return fixed.empty() || fixed == node.name;
  return fixed.empty() && device_parameter(device, "pcmk_host_argument") != "none" &&
         same_word(device_parameter(device, "pcmk_host_check"), "dynamic-list");
}

std::optional<std::string> shared_plug(const ClusterConfig& config, const FenceDevice& device, const Node& node) {
  const std::vector<std::string> own = device_plugs(device, node);
  for (const Node& other : config.nodes) {
    if (other.id == node.id) continue;
    const std::vector<std::string> theirs = device_plugs(device, other);
    const auto plug = std::find_first_of(own.begin(), own.end(), theirs.begin(), theirs.end());
    if (plug != own.end() && device_covers(device, node) && device_covers(device, other)) return *plug;
  }
  return std::nullopt;
}

bool asks_for_targets(const FenceDevice& device) {
  const std::string_view check = device_parameter(device, "pcmk_host_check");
  return check.empty() ? !has_host_names(device) : same_word(check, "dynamic-list") || same_word(check, "status");
}

bool lists_without(const FenceDevice& device, const Node& node, const ClusterState& state) {
  const auto known = state.devices.find(device.id);
  if (known == state.devices.end() || !asks_for_targets(device)) return false;
  bool asked = false;
  for (const auto& [by, seen] : known->second.seen) {
    if (!seen.listed) continue;
    asked = true;
    if (std::ranges::contains(*seen.listed, node.id)) return false;
  }
  return asked;
}

bool levels_leave_out(const ClusterConfig& config, const FenceDevice& device, const Node& node) {
  const auto covers = [&](const ObjectId& id) {
    const FenceDevice* member = config.device(id);
    return member != nullptr && device_covers(*member, node);
  };
  const auto uses_it = [&](const FenceLevel& level) {
    return level.target == node.id && std::ranges::contains(level.devices, device.id) &&
           std::ranges::all_of(level.devices, covers);
  };
  return std::ranges::contains(config.levels, node.id, &FenceLevel::target) &&
         std::ranges::none_of(config.levels, uses_it);
}

std::string cover_fix(const ClusterConfig& config, NodeId node) {
  const std::string name = config.node_name(node);
  if (std::ranges::contains(config.levels, node, &FenceLevel::target)) {
    return formatted("only the fencing levels of {0} count; enable their devices, or: duet stonith level add N {0} ID",
                     name);
  }
  return formatted("add {0} to pcmk_host_map of a device: duet stonith update ID pcmk_host_map=\"{0}:PLUG;...\"", name);
}

bool node_covered(const ClusterConfig& config, const Node& node) {
  return std::any_of(config.devices.begin(), config.devices.end(),
                     [&](const FenceDevice& device) { return can_fence_node(config, device, node); });
}

bool node_covered(const ClusterConfig& config, const Node& node, const ClusterState& state) {
  return std::any_of(config.devices.begin(), config.devices.end(), [&](const FenceDevice& device) {
    return can_fence_node(config, device, node) && !lists_without(device, node, state);
  });
}

std::vector<NodeId> uncovered_nodes(const ClusterConfig& config) {
  std::vector<NodeId> result;
  for (const Node& node : config.nodes) {
    if (!node_covered(config, node)) result.push_back(node.id);
  }
  return result;
}

/// Not those that are down by evidence: nobody has to fence them, and some lists leave out what is off.
std::vector<NodeId> unlisted_nodes(const ClusterConfig& config, const ClusterState& state) {
  std::vector<NodeId> result;
  for (const Node& node : config.nodes) {
    if (const auto known = state.nodes.find(node.id); known != state.nodes.end() && known->second.evidence) continue;
    if (node_covered(config, node) && !node_covered(config, node, state)) result.push_back(node.id);
  }
  return result;
}

std::vector<NodeId> unverified_nodes(const ClusterConfig& config, const ClusterState& state) {
  std::vector<NodeId> result;
  for (const Node& node : config.nodes) {
    if (!has_verified_device(config, node, state) && node_covered(config, node, state)) result.push_back(node.id);
  }
  return result;
}

bool fencing_missing(const ClusterConfig& config, const ClusterState& state) {
  // As it nearly always is, and asked for with each decision: none of the lists below has a node then.
  const bool all_fine = std::all_of(config.nodes.begin(), config.nodes.end(),
                                    [&](const Node& node) { return has_verified_device(config, node, state); });
  return !all_fine && cluster_options(config).stonith_enabled &&
         !(uncovered_nodes(config).empty() && unlisted_nodes(config, state).empty() &&
           unverified_nodes(config, state).empty());
}

std::vector<Finding> fencing_findings(const ClusterConfig& config, const ClusterState& state) {
  std::vector<Finding> findings;
  if (!cluster_options(config).stonith_enabled) {
    findings.push_back({Code::fencing_disabled, Severity::warning, "stonith-enabled", "",
                        "fencing is disabled: if the nodes lose contact, both may run every resource",
                        "duet property set stonith-enabled=true"});
    return findings;
  }
  if (is_stateless_pair(config)) return findings;
  const bool any = std::any_of(config.devices.begin(), config.devices.end(), device_enabled);
  if (!any) {
    // The three lines of crm_verify.
    for (const char* line : {"Resource start-up disabled since no STONITH resources have been defined",
                             "Either configure some or disable STONITH with the stonith-enabled option",
                             "NOTE: Clusters with shared data need STONITH to ensure data integrity"}) {
      findings.push_back({Code::no_fence_device, Severity::error, "", "", line});
    }
    return findings;
  }
  for (const NodeId id : uncovered_nodes(config)) {
    const std::string name = config.node_name(id);
    findings.push_back({Code::fence_node_uncovered, Severity::error, name, "",
                        formatted("Resource start-up disabled since no fence device covers {}", name),
                        cover_fix(config, id)});
  }
  for (const NodeId id : unlisted_nodes(config, state)) {
    const std::string name = config.node_name(id);
    findings.push_back({Code::fence_node_unlisted, Severity::error, name, "",
                        formatted("Resource start-up disabled since no fence device has {} in its list", name),
                        formatted("map the node to the name that the device uses for it: duet stonith update ID "
                                  "pcmk_host_map=\"{}:PLUG;...\"",
                                  name)});
  }
  for (const NodeId id : unverified_nodes(config, state)) {
    const std::string name = config.node_name(id);
    findings.push_back({Code::fence_node_unverified, Severity::error, name, "",
                        formatted("Resource start-up disabled since no fence device of {} has ever answered", name),
                        "duet stonith status"});
  }
  return findings;
}

}  // namespace duet
