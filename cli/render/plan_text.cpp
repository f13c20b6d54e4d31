// SPDX-License-Identifier: Apache-2.0
// One line for each object that is new, changed or gone.
#include "cli/render/plan_text.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "cli/render/difference.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/escape.hpp"

namespace duet::cli {

namespace {

class Planner {
 public:
  /// `key` names an item, `changed` says what differs between two with the same name.
  template <class Item, class Key, class Changed>
  void compare(std::string_view kind, const std::vector<Item>& now, const std::vector<Item>& asked, Key key,
               Changed changed) {
    const auto with = [&](const std::vector<Item>& list, const std::string& name) {
      return std::find_if(list.begin(), list.end(), [&](const Item& item) { return key(item) == name; });
    };
    for (const Item& item : asked) {
      const std::string name = key(item);
      const auto old = with(now, name);
      if (old == now.end()) {
        add('+', kind, name);
      } else if (!(*old == item)) {
        add('~', kind, name, changed(*old, item));
      }
    }
    for (const Item& item : now) {
      if (with(asked, key(item)) == asked.end()) add('-', kind, key(item));
    }
  }

  void attributes(std::string_view kind, const Attributes& now, const Attributes& asked) {
    const auto shown = [](const std::string& name, const std::string& value) {
      return is_secret(name) ? std::string{"<hidden>"} : escape_line(value, 60);
    };
    for (const auto& [name, value] : asked) {
      const auto old = now.find(name);
      if (old == now.end()) {
        add('+', kind, fmt::format("{}={}", name, shown(name, value)));
      } else if (old->second != value) {
        add('~', kind, name, fmt::format("{} (now)  {} (asked)", shown(name, old->second), shown(name, value)));
      }
    }
    for (const auto& [name, value] : now) {
      if (!asked.contains(name)) add('-', kind, name);
    }
  }

  std::vector<std::string> lines;

 private:
  void add(char sign, std::string_view kind, const std::string& name, const std::string& detail = {}) {
    lines.push_back(
        fmt::format("{} {} {}{}{}", sign, kind, escape_line(name, 120), detail.empty() ? "" : ": ", detail));
  }
};

std::string group_change(const Group& now, const Group& asked) {
  if (now.members == asked.members) return join(changed_parameters(now.meta, asked.meta), " ");
  return escape_line(fmt::format("{} (now)  {} (asked)", join(now.members, " "), join(asked.members, " ")), 400);
}

}  // namespace

std::vector<std::string> plan_lines(const ClusterConfig& now, const ClusterConfig& asked) {
  const auto id = [](const auto& item) { return item.id; };
  const auto differs = [](const auto& a, const auto& b) { return join(difference(a, b), "; "); };
  const auto nothing = [](const auto&, const auto&) { return std::string{}; };
  Planner plan;
  plan.attributes("property", now.properties, asked.properties);
  plan.attributes("resource default", now.resource_defaults, asked.resource_defaults);
  plan.attributes("operation default", now.operation_defaults, asked.operation_defaults);
  for (const Node& node : asked.nodes) {
    const Node* old = now.node(node.id);
    plan.attributes(fmt::format("attribute of {}:", escape_line(node.name, 80)),
                    old == nullptr ? Attributes{} : old->attributes, node.attributes);
  }
  plan.compare("resource", now.primitives, asked.primitives, id, differs);
  plan.compare("group", now.groups, asked.groups, id, group_change);
  plan.compare("clone", now.clones, asked.clones, id,
               [](const Clone& a, const Clone& b) { return join(changed_parameters(a.meta, b.meta), " "); });
  plan.compare("fence device", now.devices, asked.devices, id, differs);
  plan.compare(
      "fencing level", now.levels, asked.levels,
      [&](const FenceLevel& item) { return fmt::format("{} of {}", item.level, asked.node_name(item.target)); },
      [](const FenceLevel& a, const FenceLevel& b) {
        return fmt::format("{} (now)  {} (asked)", join(a.devices, ","), join(b.devices, ","));
      });
  plan.compare("constraint", now.locations, asked.locations, id, nothing);
  plan.compare("constraint", now.rules, asked.rules, id, nothing);
  plan.compare("constraint", now.orders, asked.orders, id, nothing);
  plan.compare("constraint", now.colocations, asked.colocations, id, nothing);
  plan.compare("alert", now.alerts, asked.alerts, id, nothing);
  return std::move(plan.lines);
}

}  // namespace duet::cli
