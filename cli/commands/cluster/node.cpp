// SPDX-License-Identifier: Apache-2.0
// node standby, maintenance, attributes.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/options/options.hpp"
#include "core/model/state/node_attributes.hpp"

namespace duet::cli {

namespace {

/// Sets or removes (empty value) one attribute of the named nodes; without a name it is this node, as in pcs.
Outcome<Exit> set_attribute(Shell& shell, const Invocation& call, const std::string& name, const std::string& value) {
  auto view = DUET_TRY(shell.view());
  if (call.has("all") && !call.args.empty()) return usage_failure("--all cannot be combined with node names");
  auto nodes = DUET_TRY(find_nodes(*view, call.args, call.has("all")));
  const auto is_set = [&](NodeId id) {
    const auto& attributes = view->effective.node(id)->attributes;
    const auto found = attributes.find(name);
    return found != attributes.end() && parse_bool(found->second).value_or(false);
  };
  const bool nothing = std::all_of(nodes.begin(), nodes.end(), [&](NodeId id) { return is_set(id) == !value.empty(); });
  if (nothing && !may_be_behind(*view) && !call.has("dry-run") && !call.has("wait")) return unchanged(shell);
  Change change{.body = std::vector<ConfigEdit>{SetNodeAttributes{nodes, {{name, value}}}}};
  if (name == standby_name && !value.empty()) {
    change.goal = goal_of_node(*view, nodes);
    if (nodes.size() > 1) change.asks = Asks::everything;
  }
  return submit(shell, call, change);
}

/// A value that an agent has written hides the configured one. A permanent one is therefore replaced as well.
Outcome<Exit> set_node_attributes(Shell& shell, const Invocation& call, const ClusterView& view, NodeId node,
                                  const Attributes& values) {
  Attributes configured;
  std::vector<WriteAttribute> writes;
  for (const auto& [name, value] : values) {
    if (attribute_in_force(view.state, {AttributeKind::transient, node, name}) != nullptr) {
      shell.warn(
          formatted("an agent has set {} until the next reboot, and rules use that value", escape_line(name, 80)));
    }
    const AttributeKey key{AttributeKind::permanent, node, name};
    const bool is_written = attribute_in_force(view.state, key) != nullptr && !call.has("dry-run");
    if (is_written) writes.push_back({key, value.empty() ? std::nullopt : std::optional{value}});
    if (!is_written || value.empty()) configured.emplace(name, value);
  }
  for (const WriteAttribute& write : writes) {
    const auto written = submit(shell, call, {.body = ClusterAction{write}});
    if (!written || (configured.empty() && &write == &writes.back())) return written;
  }
  return submit(shell, call, {.body = std::vector<ConfigEdit>{SetNodeAttributes{{node}, std::move(configured)}}});
}

/// `only`: one attribute; empty: all.
Outcome<Exit> show_attributes(Shell& shell, ClusterConfig config, const std::string& only) {
  for (auto& node : config.nodes) {
    std::erase_if(node.attributes, [&](const auto& item) { return !only.empty() && item.first != only; });
  }
  if (shell.format == Format::json) {
    shell.out(config_part_json("duet.attributes/1", config, {"nodes"}));
    return Exit::ok;
  }
  if (shell.format == Format::cmd) {
    print_commands(shell, config);
    return Exit::ok;
  }
  shell.out("Node Attributes:\n");
  for (const auto& node : config.nodes) {
    std::string line;
    for (const auto& [name, value] : node.attributes) line += formatted(" {}={}", name, escape_line(value));
    if (!line.empty()) shell.out(formatted(" {}:{}\n", node.name, line));
  }
  return Exit::ok;
}

}  // namespace

Outcome<Exit> node_standby(Shell& shell, const Invocation& call) {
  return set_attribute(shell, call, standby_name, "on");
}
Outcome<Exit> node_unstandby(Shell& shell, const Invocation& call) {
  return set_attribute(shell, call, standby_name, "");
}
Outcome<Exit> node_maintenance(Shell& shell, const Invocation& call) {
  return set_attribute(shell, call, "maintenance", "on");
}
Outcome<Exit> node_unmaintenance(Shell& shell, const Invocation& call) {
  return set_attribute(shell, call, "maintenance", "");
}

Outcome<Exit> node_attribute(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  std::vector<NodeId> nodes;
  if (!call.args.empty()) {
    auto node = DUET_TRY(find_node(config, call.args[0]));
    nodes = {node};
  }
  if (call.args.size() > 1) {
    auto values = DUET_TRY(parse_attributes({call.args.begin() + 1, call.args.end()}));
    return set_node_attributes(shell, call, *view, nodes.front(), values);
  }
  ClusterConfig shown;
  for (const auto& node : config.nodes) {
    if (!nodes.empty() && node.id != nodes.front()) continue;
    shown.nodes.push_back(node);
    for (const auto& [key, attribute] : view->state.attributes) {
      const bool is_its = key.kind == AttributeKind::permanent && key.node == node.id && attribute.in_force;
      if (is_its && shell.format != Format::cmd) shown.nodes.back().attributes[key.name] = *attribute.in_force;
    }
  }
  return show_attributes(shell, std::move(shown), call.value("name").value_or(""));
}

}  // namespace duet::cli
