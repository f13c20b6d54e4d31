// SPDX-License-Identifier: Apache-2.0
// Reads about constraints. What is to be shown is picked from the configuration first, so that all forms show the same.

#include <algorithm>
#include <map>

#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/constraint_text.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/lookup.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

Outcome<Exit> print(Shell& shell, const ClusterConfig& shown, const std::string& text) {
  if (shell.format == Format::cmd) {
    print_commands(shell, shown);
  } else {
    shell.out(shell.format == Format::json ? constraints_json(shown) : text);
  }
  return Exit::ok;
}

}  // namespace

Outcome<Exit> location_show(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const bool filtered = !call.args.empty() && (call.args[0] == "resources" || call.args[0] == "nodes");
  const std::vector<std::string> only = call.args_from(filtered ? 1 : 0);
  const auto named = [&](const std::string& name) { return only.empty() || std::ranges::contains(only, name); };
  ClusterConfig shown = without_content(config);
  for (const auto& item : config.locations) {
    if (named(item.resource) || named(config.node_name(item.node))) shown.locations.push_back(item);
  }
  for (const auto& item : config.rules) {
    if (named(item.resource)) shown.rules.push_back(item);
  }
  return print(shell, shown, location_text(shown, call.has("full")));
}

Outcome<Exit> order_show(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  ClusterConfig shown = without_content(view->effective);
  shown.orders = view->effective.orders;
  return print(shell, shown, order_text(shown, call.has("full")));
}

Outcome<Exit> colocation_show(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  ClusterConfig shown = without_content(view->effective);
  shown.colocations = view->effective.colocations;
  return print(shell, shown, colocation_text(shown, call.has("full")));
}

Outcome<Exit> constraint_config(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  ClusterConfig shown = without_content(view->effective);
  shown.locations = view->effective.locations;
  shown.rules = view->effective.rules;
  shown.orders = view->effective.orders;
  shown.colocations = view->effective.colocations;
  const bool full = call.has("full");
  return print(shell, shown, location_text(shown, full) + order_text(shown, full) + colocation_text(shown, full));
}

Outcome<Exit> constraint_ref(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  std::map<std::string, std::vector<std::string>> found;
  for (const auto& id : call.args) {
    DUET_TRY(need(config, id, Wanted::resource));
    found[id] = constraint_ids(constraints_of(config, id));
  }
  if (shell.format == Format::json) {
    shell.out(lists_json("duet.constraint-refs/1", "resources", found));
    return Exit::ok;
  }
  for (const auto& id : call.args) {
    shell.out(formatted("Resource: {}\n", id));
    for (const auto& constraint : found[id]) shell.out(formatted("  {}\n", constraint));
  }
  return Exit::ok;
}

}  // namespace duet::cli
