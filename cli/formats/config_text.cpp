// SPDX-License-Identifier: Apache-2.0
// The configuration as pcs prints it.
#include "cli/formats/config_text.hpp"

#include <algorithm>

#include "cli/formats/alert_text.hpp"
#include "cli/formats/constraint_text.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/members.hpp"
#include "core/model/options/options.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

std::string attribute_lines(const Attributes& attributes, const std::string& indent) {
  std::string text;
  for (const auto& [name, value] : attributes) {
    text += formatted("{}{}={}\n", indent, name, is_secret(name) ? "<hidden>" : escape_line(value));
  }
  return text;
}

std::string sections(const std::string& id, const Attributes& parameters, const Attributes& meta,
                     const std::vector<Operation>& operations, const std::string& indent) {
  std::string text;
  const std::string deeper = indent + "  ";
  if (!parameters.empty()) {
    text += formatted("{}Attributes: {}-instance_attributes\n{}", indent, id, attribute_lines(parameters, deeper));
  }
  if (!meta.empty()) {
    text += formatted("{}Meta Attributes: {}-meta_attributes\n{}", indent, id, attribute_lines(meta, deeper));
  }
  if (!operations.empty()) text += indent + "Operations:\n";
  for (const auto& operation : operations) {
    text += formatted("{}{}: {}-{}-interval-{}\n", deeper, operation.action, id, operation.action,
                      operation_time(operation.interval));
    for (const auto& [name, value] : operation_options(operation)) {
      text += formatted("{}  {}={}\n", deeper, name, escape_line(value));
    }
  }
  return text;
}

std::string primitive_text(const Primitive& item, const std::string& indent) {
  const std::string provider = item.agent.provider.empty() ? "" : formatted(" provider={}", item.agent.provider);
  return formatted("{}Resource: {} (class={}{} type={})\n", indent, item.id, item.agent.standard, provider,
                   item.agent.type) +
         sections(item.id, item.parameters, item.meta, item.operations, indent + "  ");
}

std::string group_text(const ClusterConfig& config, const Group& group) {
  std::string text = formatted("Group: {}\n", group.id);
  if (!group.meta.empty()) {
    text += formatted("  Meta Attributes: {}-meta_attributes\n{}", group.id, attribute_lines(group.meta, "    "));
  }
  for (const auto& member : group.members) {
    if (const Primitive* item = config.primitive(member)) text += primitive_text(*item, "  ");
  }
  return text;
}

std::string device_text(const FenceDevice& device) {
  return formatted("Resource: {} (class=stonith type={})\n", device.id, device.agent) +
         sections(device.id, device.parameters, device.meta, device.operations, "  ");
}

}  // namespace

std::string object_text(const ClusterConfig& config, const std::string& id) {
  if (const Clone* clone = config.clone(id)) {
    std::string text = formatted("Clone: {}\n", id) + sections(id, {}, clone->meta, {}, "  ");
    const std::string child = object_text(config, clone->child);
    for (const auto line : split(child, '\n')) text += formatted("  {}\n", line);
    return text;
  }
  if (const Group* group = config.group(id)) return group_text(config, *group);
  if (const Primitive* item = config.primitive(id)) return primitive_text(*item, "");
  if (const FenceDevice* device = config.device(id)) return device_text(*device);
  return {};
}

std::string levels_text(const ClusterConfig& config) {
  std::string text;
  for (const auto& node : config.nodes) {
    std::vector<const FenceLevel*> levels;
    for (const auto& level : config.levels) {
      if (level.target == node.id) levels.push_back(&level);
    }
    std::sort(levels.begin(), levels.end(), [](const auto* a, const auto* b) { return a->level < b->level; });
    if (!levels.empty()) text += formatted("Target: {}\n", node.name);
    for (const auto* level : levels) text += formatted("  Level {} - {}\n", level->level, join(level->devices, ","));
  }
  return text;
}

std::string whole_config_text(const ClusterConfig& config) {
  std::vector<std::string> nodes;
  for (const auto& node : config.nodes) nodes.push_back(node.name);
  std::string text = formatted("Cluster Name: {}\nCorosync Nodes:\n {}\nPacemaker Nodes:\n {}\n\nResources:\n",
                               config.name, join(nodes, " "), join(nodes, " "));
  const auto indented = [](const std::string& block) {
    std::string out;
    for (const auto line : split(block, '\n')) out += formatted("  {}\n", line);
    return out;
  };
  std::vector<std::string> done;
  for (const auto& primitive : config.primitives) {
    const std::string id = outermost(config, primitive.id);
    if (std::ranges::contains(done, id)) continue;
    done.push_back(id);
    text += indented(object_text(config, id));
  }
  text += "\nStonith Devices:\n";
  for (const auto& device : config.devices) text += indented(device_text(device));
  text += "Fencing Levels:\n" + indented(levels_text(config));
  text += "\n" + location_text(config, true) + order_text(config, true) + colocation_text(config, true);
  if (!config.alerts.empty()) text += "\n" + alerts_text(config.alerts);
  text += "\nResources Defaults:\n" + attribute_lines(config.resource_defaults, "  ");
  text += "Operations Defaults:\n" + attribute_lines(config.operation_defaults, "  ");
  text += "\nCluster Properties:\n";
  for (const auto& [name, value] : config.properties) text += formatted(" {}: {}\n", name, escape_line(value));
  std::string attributes;
  for (const auto& node : config.nodes) {
    if (node.attributes.empty()) continue;
    attributes += formatted(" {}:", node.name);
    for (const auto& [name, value] : node.attributes) attributes += formatted(" {}={}", name, escape_line(value));
    attributes += "\n";
  }
  if (!attributes.empty()) text += "\nNode Attributes:\n" + attributes;
  return text;
}

}  // namespace duet::cli
