// SPDX-License-Identifier: Apache-2.0
// See clone_text.hpp.
#include "status/clone_text.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "status/status_lines.hpp"
#include "status/style.hpp"

namespace duet::cli {

namespace {

/// A line on which instances in the same state are listed together.
struct InstanceList {
  RunState state;
  bool promotable;
  bool promoted;
  const char* name;
  const char* classic_name;

  [[nodiscard]] bool has(const GroupStatus& instance) const {
    return std::ranges::all_of(instance.items, [&](const ItemStatus& item) {
      if (item.role != state || !item.active()) return item.role == state;
      return item.flags.empty() && item.promotable == promotable &&
             (!promotable || (item.promoted == promoted && !item.changing_role));
    });
  }
};
constexpr std::array<InstanceList, 4> instance_lists{{
    {RunState::started, true, true, "Promoted", "Masters"},
    {RunState::started, true, false, "Unpromoted", "Slaves"},
    {RunState::started, false, false, "Started", "Started"},
    {RunState::stopped, false, false, "Stopped", "Stopped"},
}};

std::string own_lines(const GroupStatus& instance, std::string_view indent, bool color) {
  std::string text;
  for (const ItemStatus& item : instance.items) {
    text += formatted("{}{}\t({}):\t {}\n", indent, item.id, item.agent, item_state_text(item, color));
  }
  return text;
}

}  // namespace

std::string clone_text(std::span<const GroupStatus> instances, bool color, bool classic) {
  const GroupStatus& first = instances.front();
  const std::string& child = first.id.empty() ? first.items.front().id : first.id;
  const std::string_view flag = first.disabled ? " (disabled)" : first.unmanaged ? " (unmanaged)" : "";
  std::string text =
      classic ? formatted(" {} Set: {} [{}]{}\n", first.promotable ? "Master/Slave" : "Clone", first.clone, child, flag)
              : formatted("  * Clone Set: {} [{}]{}{}:\n", first.clone, child, first.promotable ? " (promotable)" : "",
                          flag);
  const std::string_view indent = classic ? "     " : "    * ";
  for (GroupStatus instance : instances) {
    for (ItemStatus& item : instance.items) {
      if (classic) item.note.clear();
    }
    const auto lists_it = [&](const InstanceList& list) { return list.has(instance); };
    if (std::ranges::none_of(instance_lists, lists_it)) text += own_lines(instance, indent, color);
  }
  for (const InstanceList& list : instance_lists) {
    std::vector<std::string> nodes;
    for (const GroupStatus& instance : instances) {
      if (!list.has(instance)) continue;
      const std::vector<std::string>& active = instance.items.front().nodes;
      nodes.push_back(active.empty() ? instance.instance_node : active.front());
    }
    if (nodes.empty()) continue;
    const std::string names = join(nodes, " ");
    text += formatted("{}{}{}\n", indent, styled(classic ? list.classic_name : list.name, color),
                      names.empty() ? "" : formatted(": [ {} ]", names));
  }
  return text;
}

}  // namespace duet::cli
