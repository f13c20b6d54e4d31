// SPDX-License-Identifier: Apache-2.0
// status query resource: the questions of pcs 0.12 about one resource, for scripts.

#include <algorithm>
#include <array>
#include <set>
#include <span>

#include "cli/commands/handlers.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/health/status_model.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"

namespace duet::cli {

namespace {

using QueryWords = std::span<const std::string>;

struct QueriedState {
  std::string_view name;
  bool (*holds)(const ItemStatus&);
};

constexpr auto queried_states = std::to_array<QueriedState>({
    {"started", [](const ItemStatus& item) { return item.active(); }},
    {"stopped", [](const ItemStatus& item) { return item.role == RunState::stopped; }},
    {"failed", [](const ItemStatus& item) { return item.failed; }},
    {"blocked", [](const ItemStatus& item) { return item.blocked; }},
    {"disabled", [](const ItemStatus& item) { return item.disabled; }},
    {"enabled", [](const ItemStatus& item) { return !item.disabled; }},
    {"managed", [](const ItemStatus& item) { return item.managed; }},
    {"unmanaged", [](const ItemStatus& item) { return !item.managed; }},
    {"active", [](const ItemStatus& item) { return item.active() || item.failed; }},
    {"pending",
     [](const ItemStatus& item) { return item.role == RunState::starting || item.role == RunState::stopping; }},
    {"maintenance", [](const ItemStatus& item) { return item.has(ItemFlag::maintenance); }},
    {"promoted", [](const ItemStatus& item) { return item.active() && item.promoted; }},
    {"unpromoted", [](const ItemStatus& item) { return item.active() && item.promotable && !item.promoted; }},
    {"starting", [](const ItemStatus& item) { return item.role == RunState::starting; }},
    {"stopping", [](const ItemStatus& item) { return item.role == RunState::stopping; }},
    {"promoting", [](const ItemStatus& item) { return item.changing_role == Action::promote; }},
    {"demoting", [](const ItemStatus& item) { return item.changing_role == Action::demote; }},
    {"failure_ignored", [](const ItemStatus& item) { return item.has(ItemFlag::failure_ignored); }},
});

Outcome<const QueriedState*> find_state(const std::string& name) {
  const auto* const found = std::ranges::find(queried_states, name, &QueriedState::name);
  if (found != queried_states.end()) return found;
  std::vector<std::string> names;
  names.reserve(queried_states.size());
  for (const QueriedState& state : queried_states) names.emplace_back(state.name);
  const std::string guess = did_you_mean(name, names);
  return usage_failure(formatted("unknown state {}", cited(name)),
                       guess.empty() ? "one of: " + join(names, ", ") : guess);
}

/// Parses the words after `is-state STATE` into the values of on-node, members and instances.
Outcome<Attributes> read_qualifiers(const ClusterConfig& config, const std::string& id, QueryWords words) {
  constexpr const char* form = "is-state STATE [on-node NODE] [members all|any|none] [instances all|any|none]";
  const Clone* clone = config.clone(id);
  Attributes given;
  for (; !words.empty(); words = words.subspan(2)) {
    const std::string& key = words[0];
    if (key != "on-node" && key != "members" && key != "instances")
      return usage_failure(formatted("unexpected word {}", cited(key)), form);
    if (words.size() < 2) return usage_failure(formatted("'{}' needs a value", key), form);
    const std::string& value = words[1];
    if (!given.emplace(key, value).second) return usage_failure(formatted("'{}' is given twice", key), form);
    if (key != "on-node" && value != "all" && value != "any" && value != "none")
      return usage_failure(formatted("{} is not a value of '{}'", cited(value), key), "all, any or none");
  }
  if (given.contains("members") && config.group(clone != nullptr ? clone->child : id) == nullptr)
    return usage_failure(formatted("{} has no members", id), "omit 'members'");
  if (given.contains("instances") && config.clone_around(id) == nullptr)
    return usage_failure(formatted("{} is not cloned", id), "omit 'instances'");
  return given;
}

bool is_quantified(std::string_view quantifier, std::size_t matching, std::size_t all) {
  return quantifier == "all" ? matching == all : (matching > 0) == (quantifier == "any");
}

/// As in pcs, a group is in a state if all its members are, and a clone if one instance is. But a clone is stopped only
/// if all instances are.
Outcome<bool> is_in_state(const ClusterConfig& config, const StatusModel& model, const std::string& id,
                          QueryWords words) {
  const auto state = DUET_TRY(find_state(words.front()));
  auto given = DUET_TRY(read_qualifiers(config, id, words.subspan(1)));
  given.emplace("members", "all");
  given.emplace("instances", words.front() == "stopped" ? "all" : "any");
  const auto matches = [&](const ItemStatus& item) {
    const bool is_there = !given.contains("on-node") || std::ranges::contains(item.nodes, given.at("on-node"));
    return is_there && state->holds(item);
  };
  std::vector<ObjectId> members = primitives_of(config, id);
  if (members.empty()) members = {id};  // a fence device
  std::size_t instances = 0;
  std::size_t matching = 0;
  for (const GroupStatus& instance : model.resources) {
    std::vector<ItemStatus> items = instance.items;
    std::erase_if(items, [&](const ItemStatus& item) { return !std::ranges::contains(members, item.id); });
    if (items.empty()) continue;
    ++instances;
    const auto count = static_cast<std::size_t>(std::ranges::count_if(items, matches));
    if (is_quantified(given.at("members"), count, items.size())) ++matching;
  }
  return is_quantified(given.at("instances"), matching, instances);
}

Outcome<bool> is_of_type(const ClusterConfig& config, const std::string& id, QueryWords words) {
  const std::vector<std::string> types{"primitive", "group", "clone", "stonith", "bundle"};
  if (!std::ranges::contains(types, words.front()))
    return usage_failure(formatted("unknown type {}", cited(words.front())), "one of: " + join(types, ", "));
  bool yes = words.front() == (config.clone(id) != nullptr    ? "clone"
                               : config.group(id) != nullptr  ? "group"
                               : config.device(id) != nullptr ? "stonith"
                                                              : "primitive");
  for (const std::string& word : words.subspan(1)) {
    if (words.front() != "clone" || (word != "promotable" && word != "unique"))
      return usage_failure(formatted("unexpected word {}", cited(word)), "is-type clone [promotable] [unique]");
    yes = yes && word == "promotable" && is_promotable(config, id);
  }
  return yes;
}

std::unexpected<Failure> bad_query(const std::string& query) {
  const std::vector<std::string> queries{"exists",      "is-type",      "is-state",          "is-in-group",
                                         "is-in-clone", "is-in-bundle", "is-stonith",        "get-type",
                                         "get-members", "get-nodes",    "get-index-in-group"};
  return usage_failure(!std::ranges::contains(queries, query) ? formatted("unknown query {}", cited(query))
                                                              : formatted("wrong number of words after '{}'", query),
                       "exists, is-stonith, is-type TYPE, is-state STATE [on-node NODE], is-in-group [GROUP], "
                       "is-in-clone [CLONE], get-type, get-members, get-nodes, get-index-in-group");
}

Outcome<void> need_queried(const ClusterConfig& config, const std::string& id) {
  if (!primitives_of(config, id).empty() || config.device(id) != nullptr) return {};
  DUET_TRY(need(config, id, Wanted::resource_or_device));
  return failure({.code = Exit::not_found, .what = formatted("no resource {}", cited(id))});
}

/// The nodes that the status shows for any member or instance, sorted by name.
std::vector<std::string> queried_nodes(const ClusterView& view, const std::string& id) {
  const std::vector<ObjectId> members = primitives_of(view.effective, id);
  const StatusModel model = status_model(view, plan_of(view));
  std::set<std::string> nodes;
  for (const GroupStatus& instance : model.resources) {
    for (const ItemStatus& item : instance.items) {
      if (item.id == id || std::ranges::contains(members, item.id)) nodes.insert(item.nodes.begin(), item.nodes.end());
    }
  }
  return {nodes.begin(), nodes.end()};
}

/// The lines that answer a query whose name begins with "get-".
Outcome<std::vector<std::string>> queried_values(const ClusterView& view, const std::string& id,
                                                 const std::string& query) {
  const ClusterConfig& config = view.effective;
  DUET_TRY(need_queried(config, id));
  const auto one_value = [](const std::string& value) { return std::vector<std::string>{value}; };
  const Clone* clone = config.clone(id);
  const Group* group = config.group(id);
  if (query == "get-nodes") return queried_nodes(view, id);
  if (query == "get-type") {
    if (clone != nullptr) return one_value(is_promotable(config, id) ? "clone promotable" : "clone");
    return one_value(group != nullptr ? "group" : "primitive");
  }
  if (query == "get-members") {
    if (clone != nullptr) return one_value(clone->child);
    if (group != nullptr) return group->members;
    return failure({.what = formatted("{} has no members", id), .fix = "name a group or a clone", .subject = id});
  }
  if (query != "get-index-in-group") return bad_query(query);
  const Group* owner = config.group_of(id);
  if (owner == nullptr) {
    return failure({.what = formatted("{} is not in a group", id), .fix = "duet resource group", .subject = id});
  }
  return one_value(std::to_string(std::ranges::find(owner->members, id) - owner->members.begin()));
}

Outcome<bool> ask_query(const ClusterView& view, const std::string& id, const std::string& query, QueryWords rest) {
  const ClusterConfig& config = view.effective;
  const auto found = need_queried(config, id);
  if (query == "exists" && rest.empty()) return found.has_value();
  DUET_TRY(found);
  const auto is_in = [&](const auto* owner) {
    return owner != nullptr && owner->id != id && (rest.empty() || owner->id == rest.front());
  };
  if (query == "is-type" && !rest.empty()) return is_of_type(config, id, rest);
  if (query == "is-state" && !rest.empty()) return is_in_state(config, status_model(view, plan_of(view)), id, rest);
  if (query == "is-in-group" && rest.size() < 2) return is_in(config.group_of(id));
  if (query == "is-in-clone" && rest.size() < 2) return is_in(config.clone_around(id));
  if (query == "is-stonith" && rest.empty()) return config.device(id) != nullptr;
  if (query == "is-in-bundle" && rest.size() < 2) return false;  // Duet has no bundles
  return bad_query(query);
}

}  // namespace

Outcome<Exit> status_query(Shell& shell, const Invocation& call) {
  const auto view = DUET_TRY(shell.view());
  if (call.args.size() == 2 && call.args[1].starts_with("get-")) {
    const auto values = DUET_TRY(queried_values(*view, call.args[0], call.args[1]));
    shell.out(shell.format == Format::json ? list_json("duet.query/1", "values", values) : join(values, "\n") + "\n");
    return Exit::ok;
  }
  const auto yes = DUET_TRY(ask_query(*view, call.args[0], call.args[1], QueryWords{call.args}.subspan(2)));
  if (shell.format == Format::json) shell.out(answer_json(yes));
  shell.note(yes ? "True\n" : "False\n");
  return yes ? Exit::ok : Exit::failed;
}

}  // namespace duet::cli
