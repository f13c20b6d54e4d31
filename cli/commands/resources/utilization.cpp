// SPDX-License-Identifier: Apache-2.0
// What resources need of a node and what nodes have: noted for people and for scripts written for pcs. Nothing is
// placed by it. Kept among the meta attributes of a resource and the attributes of a node, as "utilization.cpu".

#include <algorithm>
#include <cctype>
#include <cstring>
#include <map>

#include "cli/change/change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/state/agent_calls.hpp"

namespace duet::cli {

namespace {

/// What is noted among these attributes, without the prefix. `only`: one of them; empty: all.
Attributes amounts_of(const Attributes& attributes, const std::string& only) {
  Attributes amounts;
  for (const auto& [name, value] : attributes) {
    if (!name.starts_with(utilization_prefix)) continue;
    const std::string shown = name.substr(utilization_prefix.size());
    if (only.empty() || shown == only) amounts[shown] = value;
  }
  return amounts;
}

/// `kind`: "resource" or "node". Owners without amounts are left out.
Outcome<Exit> show(Shell& shell, std::string_view kind, const std::map<std::string, Attributes>& owners) {
  if (shell.format == Format::json) {
    shell.out(tables_json("duet.utilization/1", "utilization", owners));
    return Exit::ok;
  }
  const bool commands = shell.format == Format::cmd;
  if (!commands) shell.out(formatted("{} Utilization:\n", kind == "node" ? "Node" : "Resource"));
  for (const auto& [owner, amounts] : owners) {
    std::string words;
    for (const auto& [name, value] : amounts) words += formatted(" {}={}", name, value);
    shell.out(commands ? formatted("duet {} utilization {}{}\n", kind, owner, words)
                       : formatted(" {}:{}\n", owner, words));
  }
  return Exit::ok;
}

/// Whole numbers, as pcs wants them; an empty value removes one.
Outcome<Attributes> parse_amounts(const std::vector<std::string>& words) {
  auto typed = DUET_TRY(parse_attributes(words));
  Attributes amounts;
  for (const auto& [name, value] : typed) {
    std::string_view digits = value;
    if (digits.starts_with('-')) digits.remove_prefix(1);
    const bool whole =
        digits.size() <= 18 && std::all_of(digits.begin(), digits.end(), [](char c) { return c >= '0' && c <= '9'; });
    if (!whole || (digits.empty() && !value.empty())) {
      return usage_failure(formatted("{}={} is not a whole number", name, cited(value)), name + "=2");
    }
    const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || std::strchr("_.:-", c) != nullptr; };
    if (!std::ranges::all_of(name, is_plain)) {
      return usage_failure(formatted("{} is not a valid utilization attribute name", cited(name)),
                           "letters, digits, '_', '-' and '.'");
    }
    amounts[std::string{utilization_prefix} + name] = value;
  }
  return amounts;
}

Outcome<Exit> store(Shell& shell, const Invocation& call, const Attributes& amounts, ConfigEdit edit) {
  const bool only_removes = std::all_of(amounts.begin(), amounts.end(), [](const auto& a) { return a.second.empty(); });
  if (!only_removes) {
    shell.warn("utilization is stored but has no effect on placement",
               "duet constraint location, duet constraint colocation");
  }
  std::vector<ConfigEdit> edits{std::move(edit)};
  return submit(shell, call, {.body = std::move(edits)});
}

}  // namespace

Outcome<Exit> resource_utilization(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const std::string id = call.args.empty() ? "" : call.args[0];
  if (!id.empty() && config.device(id) == nullptr) {
    DUET_TRY(need(config, id, Wanted::primitive));
  }
  if (call.args.size() > 1) {
    auto amounts = DUET_TRY(parse_amounts(call.args_from(1)));
    return store(shell, call, amounts, UpdateResource{id, {}, amounts, {}});
  }
  std::map<std::string, Attributes> owners;
  const auto add = [&](const auto& owner) {
    const Attributes amounts = amounts_of(owner.meta, "");
    if (!amounts.empty() && (id.empty() || owner.id == id)) owners[owner.id] = amounts;
  };
  std::ranges::for_each(config.primitives, add);
  std::ranges::for_each(config.devices, add);
  return show(shell, "resource", owners);
}

Outcome<Exit> node_utilization(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  std::vector<NodeId> nodes;
  if (!call.args.empty()) {
    auto node = DUET_TRY(find_node(config, call.args[0]));
    nodes = {node};
  }
  if (call.args.size() > 1) {
    auto amounts = DUET_TRY(parse_amounts(call.args_from(1)));
    return store(shell, call, amounts, SetNodeAttributes{nodes, amounts});
  }
  std::map<std::string, Attributes> owners;
  for (const auto& node : config.nodes) {
    const Attributes amounts = amounts_of(node.attributes, call.value("name").value_or(""));
    if (!amounts.empty() && (nodes.empty() || node.id == nodes.front())) owners[node.name] = amounts;
  }
  return show(shell, "node", owners);
}

}  // namespace duet::cli
