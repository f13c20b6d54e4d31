// SPDX-License-Identifier: Apache-2.0
// Reads about resources and agents: status, config, fail counts, list, describe.

#include <algorithm>
#include <map>
#include <set>

#include "cli/agents/catalog.hpp"
#include "cli/change/change.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/resources/agent_show.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/formats/constraint_text.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/tags.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/members.hpp"
#include "core/model/text.hpp"
#include "status/status_json.hpp"
#include "status/status_lines.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

/// `key` names the schema, too: duet.standards/1, duet.providers/1, duet.agents/1.
void print_names(Shell& shell, std::string_view key, const std::vector<std::string>& names) {
  if (shell.format == Format::json) {
    shell.out(list_json(formatted("duet.{}/1", key), key, names));
    return;
  }
  for (const auto& name : names) shell.out(name + "\n");
}

}  // namespace

Outcome<Exit> resource_status(Shell& shell, const Invocation& call) {
  auto filters = DUET_TRY(take_filters(call.args, {"node"}));
  auto view = DUET_TRY(shell.view());
  const bool old_show = call.words == "resource show" && (!filters.rest.empty() || call.has("full"));
  if (old_show) return show_config(shell, call, filters.rest, false);
  filters.rest = with_tags_expanded(view->effective, filters.rest);
  for (const auto& id : filters.rest) {
    DUET_TRY(need(view->effective, id, Wanted::resource));
  }
  StatusModel model = status_model(*view, plan_of(*view));
  keep_only(model, filters.rest, filters.values["node"]);
  if (shell.format == Format::json) {
    shell.out(status_json(model, {}));
    return Exit::ok;
  }
  StatusOptions options;
  options.color = shell.color();
  options.hide_inactive = call.has("hide-inactive");
  const std::string text = item_list_text(model, options, false);
  shell.out(text.empty() ? "NO resources configured\n" : text);
  return Exit::ok;
}

Outcome<Exit> resource_config(Shell& shell, const Invocation& call) {
  return show_config(shell, call, call.args, false);
}

Outcome<Exit> resource_failcount(Shell& shell, const Invocation& call) {
  auto filters = DUET_TRY(take_filters(call.args, {"node", "operation", "interval"}));
  if (!filters.rest.empty() && filters.rest[0] == "reset") {
    Invocation clean = call;
    clean.args.erase(clean.args.begin());
    return resource_cleanup(shell, clean);
  }
  if (!filters.rest.empty() && filters.rest[0] == "show") filters.rest.erase(filters.rest.begin());
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  std::string node = call.value("node").value_or(filters.values["node"]);
  if (filters.rest.size() > 1) {
    node = filters.rest[1];  // pcs 0.9: failcount show ID NODE
    filters.rest.resize(1);
  }
  if (!node.empty()) {
    DUET_TRY(find_node(config, node));
  }
  for (const auto& id : filters.rest) {
    DUET_TRY(need(config, id, Wanted::resource));
  }
  std::string text;
  std::map<std::string, std::map<std::string, std::int32_t>> counts;
  for (const auto& primitive : config.primitives) {
    const bool named =
        filters.rest.empty() || std::ranges::contains(primitives_of(config, filters.rest[0]), primitive.id);
    std::string lines;
    for (const auto& each : config.nodes) {
      const ResourceOnNode* on = view->state.find(primitive.id, each.id);
      if (!named || on == nullptr || on->fail_count() == 0 || (!node.empty() && each.name != node)) continue;
      lines += formatted("  {}: {}\n", each.name, count_text(on->fail_count()));
      counts[primitive.id][each.name] = on->fail_count();
      for (const auto& record : on->failures) {
        if (!call.has("full")) break;
        lines += formatted("    {} {}: {}\n", to_string(record.action), operation_time(record.interval),
                           count_text(record.count));
      }
    }
    if (!lines.empty()) text += formatted("Failcounts for resource '{}'\n{}", primitive.id, lines);
  }
  if (shell.format == Format::json) {
    shell.out(failcounts_json(counts));
    return Exit::ok;
  }
  shell.out(text.empty() ? "No failcounts\n" : text);
  return Exit::ok;
}

Outcome<Exit> resource_list(Shell& shell, const Invocation& call) {
  return list_agents(shell, call, false, call.args.empty() ? "" : call.args[0]);
}

Outcome<Exit> resource_standards(Shell& shell, const Invocation& /*call*/) {
  std::set<std::string> standards;
  for (const auto& agent : shell.agents().list()) {
    if (agent.standard != "stonith") standards.insert(agent.standard);
  }
  print_names(shell, "standards", {standards.begin(), standards.end()});
  return Exit::ok;
}

Outcome<Exit> resource_providers(Shell& shell, const Invocation& /*call*/) {
  std::set<std::string> providers;
  for (const auto& agent : shell.agents().list()) {
    if (!agent.provider.empty()) providers.insert(agent.provider);
  }
  print_names(shell, "providers", {providers.begin(), providers.end()});
  return Exit::ok;
}

Outcome<Exit> resource_agents(Shell& shell, const Invocation& call) {
  const std::string wanted = call.args.empty() ? "" : call.args[0];
  std::set<std::string> types;
  for (const auto& agent : shell.agents().list()) {
    const std::string group = agent.provider.empty() ? agent.standard : agent.standard + ":" + agent.provider;
    if (agent.standard == "stonith" || (!wanted.empty() && wanted != agent.standard && wanted != group)) continue;
    types.insert(agent.type);
  }
  if (types.empty()) {
    return failure({.code = Exit::not_found,
                    .what = formatted("no agents of {}", cited(wanted)),
                    .fix = "duet resource standards, duet resource providers"});
  }
  print_names(shell, "agents", {types.begin(), types.end()});
  return Exit::ok;
}

Outcome<Exit> resource_describe(Shell& shell, const Invocation& call) {
  auto resolved = DUET_TRY(resolve_agent(shell.agents(), call.args[0], "this node"));
  return describe_agent(shell, call, resolved.agent);
}

Outcome<Exit> resource_relations(Shell& shell, const Invocation& call) {
  auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  const std::string& id = call.args[0];
  DUET_TRY(need(config, id, Wanted::resource));
  if (shell.format == Format::json) {
    shell.out(relations_json(config, id));
    return Exit::ok;
  }
  shell.out(id + "\n");
  if (const Group* group = config.group_of(id)) {
    shell.out(formatted("|- inner resource of group {} ({})\n", group->id, join(group->members, " ")));
  }
  if (const Group* group = config.group(id)) shell.out(formatted("|- members: {}\n", join(group->members, " ")));
  if (const Clone* clone = config.clone_around(id)) {
    shell.out(clone->id == id ? formatted("|- clone of {}\n", clone->child)
                              : formatted("|- inner resource of clone {}\n", clone->id));
  }
  const ClusterConfig related = constraints_of(config, id);
  for (const auto& item : related.locations) {
    shell.out(formatted("|- location: {} on {} ({})\n", item.resource, config.node_name(item.node), item.score.text()));
  }
  for (const auto& item : related.rules) {
    shell.out(formatted("|- location: {} where {}\n", item.resource, escape_line(item.expression)));
  }
  for (const auto& order : related.orders) {
    shell.out(formatted("|- order: {} {} then {} {} ({})\n", to_string(order.first_action), order.first,
                        to_string(order.then_action), order.then, to_string(order.kind)));
  }
  for (const auto& item : related.colocations) {
    shell.out(formatted("|- colocation: {} with {} ({})\n", item.resource, item.with, item.score.text()));
  }
  return Exit::ok;
}

}  // namespace duet::cli
