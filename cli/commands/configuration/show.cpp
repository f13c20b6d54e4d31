// SPDX-License-Identifier: Apache-2.0
// Shared reads.
#include "cli/commands/configuration/show.hpp"

#include <algorithm>

#include "cli/agents/operations.hpp"
#include "cli/commands/configuration/known_config.hpp"
#include "cli/formats/command_lines.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/words/lookup.hpp"
#include "core/model/config/members.hpp"
#include "status/daemon_lines.hpp"

namespace duet::cli {

namespace {

/// Only these resources, groups with their members, and devices.
ClusterConfig only_objects(ClusterConfig config, std::vector<std::string> ids) {
  const auto named = [&](const ObjectId& id) { return std::ranges::contains(ids, id); };
  std::erase_if(config.clones, [&](const Clone& clone) { return !named(clone.id); });
  for (const Clone& clone : config.clones) ids.push_back(clone.child);
  std::erase_if(config.groups, [&](const Group& group) { return !named(group.id); });
  std::erase_if(config.primitives, [&](const Primitive& item) {
    return !named(item.id) && config.group_of(item.id) == nullptr;  // of the groups that are left
  });
  std::erase_if(config.devices, [&](const FenceDevice& device) { return !named(device.id); });
  return config;
}

}  // namespace

ClusterConfig without_content(const ClusterConfig& config) {
  ClusterConfig bare;
  bare.name = config.name;
  for (const auto& node : config.nodes) bare.nodes.push_back({node.id, node.name, {}});
  return bare;
}

void print_commands(Shell& shell, const ClusterConfig& config) {
  for (const auto& line : config_commands(config, {})) shell.out(command_text(line));
}

std::string shown_difference(Shell& shell, const ClusterConfig& before, const ClusterConfig& after) {
  const auto own = [&](const AgentRef& agent) { return own_operations(shell.agents(), agent); };
  const std::string text = difference_text(command_difference(before, after, own));
  // The short commands are the same if only the order of operations differs.
  return text.empty() ? difference_text(command_difference(before, after)) : text;
}

Outcome<Exit> show_config(Shell& shell, const Invocation& /*call*/, const std::vector<std::string>& ids, bool devices) {
  auto view = DUET_TRY(view_with_known_config(shell));
  const ClusterConfig& config = view->effective;
  for (const auto& id : ids) {
    DUET_TRY(need(config, id, devices ? Wanted::device : Wanted::resource));
  }
  std::vector<std::string> shown = ids;
  if (shown.empty() && devices) {
    for (const auto& device : config.devices) shown.push_back(device.id);
  } else if (shown.empty()) {
    for (const auto& primitive : config.primitives) {
      const std::string id = outermost(config, primitive.id);
      if (!std::ranges::contains(shown, id)) shown.push_back(id);
    }
  }
  if (shell.format == Format::json) {
    const ClusterConfig part = only_objects(config, shown);
    shell.out(devices ? config_part_json("duet.devices/1", part, {"devices"})
                      : config_part_json("duet.resources/1", part, {"resources", "groups", "clones"}));
    return Exit::ok;
  }
  if (shown.empty()) {
    if (shell.format == Format::text)
      shell.out(devices ? "NO stonith devices configured\n" : "NO resources configured\n");
    return Exit::ok;
  }
  if (shell.format == Format::cmd) {
    for (const auto& line : config_commands(config, shown)) shell.out(command_text(line));
    return Exit::ok;
  }
  for (const auto& id : shown) shell.out(object_text(config, id));
  return Exit::ok;
}

void keep_only(StatusModel& model, const std::vector<std::string>& ids, const std::string& node) {
  const auto named = [&](const std::string& id) { return ids.empty() || std::ranges::contains(ids, id); };
  for (auto& group : model.resources) {
    const bool whole =
        !ids.empty() && ((!group.id.empty() && named(group.id)) || (!group.clone.empty() && named(group.clone)));
    std::erase_if(group.items, [&](const ItemStatus& item) {
      const bool there = node.empty() || std::ranges::contains(item.nodes, node);
      return !there || !(whole || named(item.id));
    });
  }
  std::erase_if(model.resources, [](const GroupStatus& group) { return group.items.empty(); });
}

std::vector<DaemonLine> daemon_lines(Shell& shell, const StatusModel& model) {
  return daemon_lines(model, shell.machine().unit_enabled, shell.machine().unit_active);
}

}  // namespace duet::cli
